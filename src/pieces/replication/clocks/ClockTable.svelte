<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { listClockRows } from './clock-table.ts';
import { type ClockState, NAMES } from './piece.ts';

/** Calculation of the latest event's clocks, or the comparison of two events, entry by entry. */
const { clocks, top }: { clocks: ClockState; top: number } = $props();

const ROW_HEIGHT_PX = 22;
const COLUMN_CENTRES = [0.46, 0.65, 0.78, 0.91];
const getBaseline = (row: number) => top + 16 + ROW_HEIGHT_PX * row;

describePicture(() => ({
  'Clocks in this step': [
    ['Clock', 'Lamport', ...NAMES],
    ...listClockRows(clocks)
      .filter(({ name }) => name)
      .map(({ name, cells }) => [name, ...cells.map((cell) => (cell === '' ? 'none' : cell))]),
  ],
}));
</script>

<rect class="card" y={top} width="100%" height={4 * ROW_HEIGHT_PX + 2} rx="4" />
{#each ['Lamport', ...NAMES] as heading, column (heading)}
  <text class="small cell" x={toPercent(COLUMN_CENTRES[column]!)} y={getBaseline(0)}>
    {heading}
  </text>
{/each}
{#each listClockRows(clocks) as { name, cells }, row (row)}
  {const isResult = $derived(row === 2 && clocks.events.length > 0)}
  {const y = $derived(getBaseline(row + 1))}
  {#if isResult}<rect class="changed" y={y - 16} width="100%" height={ROW_HEIGHT_PX + 2} rx="4" />
  {:else}<line class="rule" x2="100%" y1={y - 16} y2={y - 16} />{/if}
  <text class={['label', { result: isResult }]} x="8" {y}>{name}</text>
  {#each cells as cell, column (column)}
    <text class={['label cell', { result: isResult }]} x={toPercent(COLUMN_CENTRES[column]!)} {y}>
      {cell}
    </text>
  {/each}
{/each}
<line class="rule" x1="57%" x2="57%" y1={top} y2={top + 4 * ROW_HEIGHT_PX + 2} />

<style>
.card {
  fill: var(--card);
}
.changed {
  fill: var(--active-wash);
}
.cell {
  text-anchor: middle;
}
.result {
  font-weight: 700;
}
</style>
