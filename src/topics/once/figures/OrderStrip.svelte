<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { WORKER_NAMES } from '../engine/lock.ts';
import type { LockBoardState } from '../engine/lock-board.ts';
import { getNextLine } from '../engine/lock-orders.ts';

/** Lines that have been run, in their order, and an empty place for each of the others. */
const { board, y }: { board: LockBoardState; y: number } = $props();
const { lock, order, prefix } = $derived(board);
</script>

{#each [...order] as digit, i (i)}
  {const worker = $derived(Number(digit) - 1)}
  {const line = $derived(getNextLine(lock.config, order.slice(0, i), worker))}
  <svg
    x={toPercent((i + 0.03) / order.length)}
    {y}
    width={toPercent(0.94 / order.length)}
    overflow="visible"
    class={WORKER_NAMES[worker]}
  >
    <rect class={{ well: i >= prefix.length }} width="100%" height="22" rx="4" />
    {#if i < prefix.length}<text x="50%" y="15.5">
        <tspan>{WORKER_NAMES[worker]}&nbsp;</tspan>{line === 'take' ? 'lock' : line}
      </text>{/if}
  </svg>
{/each}

<style>
rect:not(.well) {
  fill: var(--a-wash);
  stroke: var(--a);
}
.B rect:not(.well) {
  fill: var(--b-wash);
  stroke: var(--b);
}
text {
  font-size: 13px;
  text-anchor: middle;
}
tspan {
  font-weight: 800;
}
@container (width < 460px) {
  text {
    font-size: 12px;
    letter-spacing: -0.04em;
  }
}
</style>
