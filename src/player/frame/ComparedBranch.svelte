<script lang="ts">
import type { Component } from 'svelte';
import { getBranchConfig, getConfiguredScenario } from '#core/configure.ts';
import type { Branch } from '#core/timeline.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { Player } from '../player.svelte.ts';
import StageFrame from '../StageFrame.svelte';
import { getBranchTitle } from './branch-title.ts';

/** Another branch at the same frame, beside the one that is shown; on a phone below it. */
interface Props {
  player: Player;
  branch: Branch;
  stage: Component;
  /** View that covers the picture. */
  pane: Component | undefined;
}
const { player, branch, stage, pane: Pane }: Props = $props();
// A separate outlet discards this stage's panel: only the current branch shows one.
setPanelOutlet(new PanelOutlet());
const config = $derived(getBranchConfig(player.timeline, branch));
const scenario = $derived(getConfiguredScenario(player.timeline.scenario, config));
const frame = $derived(branch.frames[findCounterpart()] ?? branch.frames.at(-1)!);
const heading = $derived.by(() => {
  const isLast = frame === branch.frames.at(-1);
  const place =
    frame.index === player.index
      ? 'the same frame'
      : isLast
        ? 'its last frame'
        : `frame ${frame.index}`;
  return `${getBranchTitle(scenario, branch)}, at ${place}`;
});

/** Under other settings the same events take more or fewer frames, so the outcomes are compared. */
function findCounterpart(): number {
  const { index, last, timeline, branch: shown } = player;
  if (index < last || config === getBranchConfig(timeline, shown)) return index;
  return shown.stop?.source === branch.id ? shown.stop.frame : branch.frames.length - 1;
}
</script>

<div class="headings" aria-hidden="true">
  <b>{getBranchTitle(player.scenario, player.branch)}</b>
  <b>{heading}</b>
</div>
<div class="opposite">
  <StageFrame {stage} {frame} frames={branch.frames} {scenario}>
    {#if Pane}<Pane />{/if}
  </StageFrame>
  <p>
    <b class="which">{heading}</b>
    <span class="compared-caption">{player.describe(frame)}</span>
  </p>
</div>

<style>
.opposite {
  border-top: 1px dashed var(--accent);
}
.opposite p {
  margin: 6px var(--inset);
  line-height: 1.3;
}
.which {
  display: block;
  font-size: 14px;
  color: var(--accent);
}
.headings {
  display: none;
}
@container (min-width: 900px) {
  .headings {
    display: grid;
    grid-template-columns: 1fr 1fr;
    order: -1;
    font-size: 14px;
    color: var(--accent);
  }
  .headings b {
    padding-inline: var(--inset);
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  /* Screen readers still get the heading in its place. */
  .which {
    position: absolute;
    clip-path: inset(50%);
  }
  .opposite {
    width: 50cqw;
    border-top: 0;
    border-left: 1px dashed var(--accent);
  }
}
</style>
