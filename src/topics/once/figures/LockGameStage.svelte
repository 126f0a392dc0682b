<script lang="ts">
import MoveButtons from '#drawing/MoveButtons.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { type LockEvent, WORKER_NAMES } from '../engine/lock.ts';
import type { LockBoardState } from '../engine/lock-board.ts';
import LockScene from './LockScene.svelte';
import OrderStrip from './OrderStrip.svelte';

const { frame, scenario, controller }: StageProps = $props();
const board = $derived(frame.state as LockBoardState);
const moves = $derived(
  WORKER_NAMES.map((name, worker) => {
    const action = { type: 'step', worker };
    const refusal = scenario.engine.refusalReason(board, action);
    const label = refusal ?? scenario.engine.describe(board, action);
    return { name: `step-${name}`, label, action, isDisabled: refusal !== null };
  }),
);
</script>

<div>
  <Stage label={scenario.engine.caption(board, frame.events)} height={196}>
    {#snippet picture()}
      <LockScene lock={board.lock} event={frame.events.at(-1) as LockEvent | undefined} />
      <OrderStrip {board} y={172} />
    {/snippet}
  </Stage>
  <MoveButtons {moves} act={controller?.act} />
</div>

<style>
  div {
    width: 100%;
    max-width: 720px;
    margin-inline: auto;
  }
  div :global(div.moves) {
    grid-template-columns: 1fr 1fr;
  }
</style>
