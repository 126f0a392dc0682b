<script lang="ts">
import type { Component } from 'svelte';
import type { Branch } from '#core/timeline.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { Player } from './player.svelte.ts';
import StageFrame from './StageFrame.svelte';
import type { AnyStageProps } from './stage.ts';

/** Another branch at the same frame, beside the one that is shown; on a phone below it. */
interface Props {
  player: Player;
  branch: Branch;
  stage: Component<AnyStageProps>;
}
const { player, branch, stage }: Props = $props();
// A separate outlet discards this stage's panel: only the current branch shows one.
setPanelOutlet(new PanelOutlet());
const frame = $derived(branch.frames[Math.min(player.index, branch.frames.length - 1)]!);
</script>

<div class="opposite">
  <p class="which">{branch.title}, at the same frame</p>
  <StageFrame {stage} {frame} frames={branch.frames} scenario={player.scenario} />
  <p class="compared-caption">{player.getCaption(frame)}</p>
</div>

<style>
.opposite {
  border-top: 1px dashed var(--accent);
}
.which {
  margin: 12px 30px 0;
  font-size: 14px;
  font-weight: 600;
  color: var(--accent);
}
.compared-caption {
  margin: 0 30px 18px;
}
/* A window has no room for two pictures one above the other. */
@media screen and (min-width: 1000px) {
  :global(:not(.folded) > .figure:has(> .opposite)) {
    display: grid !important;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-flow: dense;
    :global(> *) {
      grid-column: 1 / -1;
    }
    :global(> :is(.stage, .caption)) {
      grid-column: 1;
    }
  }
  .opposite {
    display: flex;
    flex-direction: column;
    grid-column: 2 !important;
    grid-row: span 2;
    border-top: 0;
    border-left: 1px dashed var(--accent);
  }
  .which {
    order: 1;
    margin-top: 0;
  }
  .compared-caption {
    order: 2;
  }
}
</style>
