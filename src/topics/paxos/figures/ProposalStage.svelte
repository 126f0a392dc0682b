<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { leaderEngine } from '../engine/leader/engine.ts';
import LeaderStage from './LeaderStage.svelte';

/** The leader's board outside a challenge: each value is played from the first frame to its end. */
const stage = getStage<typeof leaderEngine>();

function playProposal(value: number): void {
  const { controller } = stage;
  controller?.goToFrame(0);
  controller?.act({ type: 'choose', value });
  controller?.playToEnd('story');
}
</script>

<LeaderStage onchoose={playProposal} />

<style>
/* The caption states the violation itself; a second notice would change the figure's height. */
:global(.figure:has([data-name='choose-0']) .caption .notice:not([role='alert'])) {
  display: none;
}
</style>
