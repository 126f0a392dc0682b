<script lang="ts">
import type { Component } from 'svelte';
import { getBranchConfig, getConfiguredScenario } from '#core/configure.ts';
import type { Branch } from '#core/timeline.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { Player } from '../player.svelte.ts';
import StageFrame from '../StageFrame.svelte';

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
/** Under other settings the same events take more or fewer frames, so the ends are compared. */
const showsEnd = $derived(
  player.index === player.last &&
    !player.branch.stop &&
    config !== getBranchConfig(player.timeline, player.branch),
);
const frame = $derived((!showsEnd && branch.frames[player.index]) || branch.frames.at(-1)!);
</script>

<div class="opposite">
  <StageFrame {stage} {frame} frames={branch.frames} {scenario}>
    {#if Pane}<Pane />{/if}
  </StageFrame>
  <p>
    <b class="which">
      {branch.title}, at {frame.index === player.index ? 'the same' : 'its last'} frame
    </b>
    <span class="compared-caption">{player.getCaption(frame)}</span>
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
@container (min-width: 900px) {
  .opposite {
    width: 50cqw;
    border-top: 0;
    border-left: 1px dashed var(--accent);
  }
}
</style>
