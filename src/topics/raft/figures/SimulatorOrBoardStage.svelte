<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { anyGame } from '../scenarios/typed.ts';
import BoardStage from './BoardStage.svelte';
import SimulatorStage from './SimulatorStage.svelte';

/** The simulator, or the board for a typed run, in which a request and its reply are one step. */
const stage = getStage();
</script>

{#if stage.scenario.engine === anyGame.engine}
  <BoardStage />
{:else}
  <SimulatorStage />
{/if}
