<script lang="ts">
import { createXScale } from '#drawing/scale.ts';
import type { Registers } from './sketch.ts';

/** Number of registers with each value. */
const { registers }: { registers: Registers } = $props();

const [BASE, HEIGHT, COLUMNS, TICK_STEP] = [280, 44, 41, 10];
const counts = $derived(
  Array.from(
    { length: COLUMNS },
    (_, value) => registers.filter((each) => Math.min(each, COLUMNS - 1) === value).length,
  ),
);
const largest = $derived(Math.max(...counts));
const getX = createXScale(0, COLUMNS);
</script>

<text class="small" y={BASE - HEIGHT - 6}>Number of registers (tallest bar: {largest})</text>
{#each counts as count, value (value)}
  {const height = $derived(count && Math.max(2, (HEIGHT * count) / largest))}
  <rect
    data-shared-id="bar {value}"
    x={getX(value + 0.1)}
    y={BASE - height}
    width={getX(0.8)}
    {height}
  />
  {#if value % TICK_STEP === 0}
    <text class="small" x={getX(value + 0.5)} y={BASE + 15} text-anchor="middle">{value}</text>
  {/if}
{/each}
<line x2="100%" y1={BASE} y2={BASE} />
<text class="small" x="50%" y={BASE + 30} text-anchor="middle">register value</text>

<style>
rect {
  fill: var(--tile);
}
line {
  stroke: var(--edge);
}
</style>
