<script lang="ts">
import type { Component } from 'svelte';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { Player } from './player.svelte.ts';
import StageFrame from './StageFrame.svelte';
import type { AnyStageProps } from './stage.ts';

/** One frame of the player's branch outside its figure, with its legend but no panel. */
interface Props {
  player: Player;
  stage: Component<AnyStageProps>;
  index: number;
  caption?: string;
}
const { player, stage, index, caption }: Props = $props();
setPanelOutlet(new PanelOutlet({ leavesLegend: true }));
</script>

<div class="still-frame">
  <StageFrame
    {stage}
    frame={player.frames[index]!}
    frames={player.frames}
    scenario={player.scenario}
    speed={0}
  />
  {#if caption}<p>{caption}</p>{/if}
</div>

<style>
.still-frame {
  --stage-padding: 18px 20px 8px;
  container-type: inline-size;
  font: 16px / 1.5 var(--sans);
  color: var(--ink);
  background: var(--board);
  break-inside: avoid;
}
p {
  margin: 0;
  padding: 8px 20px 16px;
  font-size: 20px;
  line-height: 28px;
}
</style>
