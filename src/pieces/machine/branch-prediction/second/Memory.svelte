<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { type LoopState, listIterations } from './engine.ts';
import { FIELD_BYTES, LINE_BYTES, RECORDS } from './model.ts';

/** The records' 16 cache lines, with the bytes of each x to scale. */
const { state }: { state: LoopState } = $props();
const { stride } = $derived(state.config);

const [LINES, COLUMNS, GAP, ROW_PX] = [16, 4, 0.016, 30];
const PITCH = (1 + GAP) / COLUMNS;
const toWidth = (bytes: number) => ((PITCH - GAP) * bytes) / LINE_BYTES;

function locate(address: number, bytes: number) {
  const line = Math.floor(address / LINE_BYTES);
  return {
    x: toPercent((line % COLUMNS) * PITCH + toWidth(address % LINE_BYTES)),
    y: Math.floor(line / COLUMNS) * ROW_PX + 15,
    width: toPercent(toWidth(bytes)),
    height: 12,
  };
}
const iterations = $derived(listIterations(state));
</script>

{#each { length: LINES }, line (line)}
  {const box = $derived(locate(line * LINE_BYTES, LINE_BYTES))}
  {const loadedAt = $derived(iterations.findIndex((iteration) => iteration.line === line))}
  {const status = $derived(line * LINE_BYTES < RECORDS * stride ? '' : ': no x')}
  <text class={['small', { missed: loadedAt >= state.doneBefore }]} x={box.x} y={box.y - 3}>
    <tspan class="is-wide-only">line{' '}</tspan>{line}{loadedAt < 0 ? status : ': 1 miss'}
  </text>
  <rect class={['line', { cached: loadedAt >= 0 }]} {...box} />
{/each}
{#each { length: RECORDS }, i (i)}
  <rect
    class={['field', { read: i < state.done, latest: i < state.done && i >= state.doneBefore }]}
    {...locate(i * stride, FIELD_BYTES)}
  />
{/each}

<style>
rect {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.line {
  fill: var(--well);
}
.cached {
  fill: var(--calm);
}
.field {
  fill: var(--pink);
}
.read {
  fill: var(--ink);
}
.latest {
  fill: var(--active);
}
text.small.missed {
  fill: var(--danger-ink);
  font-weight: 700;
}
</style>
