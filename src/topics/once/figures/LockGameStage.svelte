<script lang="ts">
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { WORKER_NAMES } from '../engine/lock.ts';
import type { lockBoardEngine } from '../engine/lock-board.ts';
import LockScene from './LockScene.svelte';
import OrderStrip from './OrderStrip.svelte';

const stage = getStage<typeof lockBoardEngine>();
const { frame, scenario, controller } = $derived(stage);
const board = $derived(frame.state);
const moves = $derived(
  WORKER_NAMES.map((name, worker) => {
    const action = { type: 'step', worker } as const;
    const refusal = scenario.engine.refusalReason(board, action);
    const label = refusal ?? scenario.engine.describe(board, action);
    return { name: `step-${name}`, label, action, isDisabled: refusal !== null };
  }),
);
</script>

<div>
  <Stage height={196}>
    {#snippet picture()}
      <LockScene lock={board.lock} event={frame.events.at(-1)} />
      <OrderStrip {board} y={172} />
    {/snippet}
  </Stage>
  <MoveButtons columns={2} {moves} act={controller?.act} />
</div>

<style>
div {
  width: 100%;
  max-width: 720px;
  margin-inline: auto;
}
</style>
