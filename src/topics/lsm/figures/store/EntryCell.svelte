<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { CELL_HEIGHT_PX } from './layout.ts';
import type { Cell } from './view.ts';

/** One entry: its key above its value, or above “del” for a tombstone. */
interface Props {
  cell: Cell;
  /** Left edge and width, as fractions of the picture's width. */
  x: number;
  width: number;
  isMarked: boolean;
}
const { cell, x, width, isMarked }: Props = $props();
const left = $derived(toPercent(x + 0.03 * width));
const inner = $derived(toPercent(0.94 * width));
const centre = $derived(toPercent(x + width / 2));
</script>

<g class="cell {cell.tone}" class:marked={isMarked} data-key={cell.letter}>
  <rect x={left} y="1" width={inner} height={CELL_HEIGHT_PX - 2} rx="2" />
  <text class="key" x={centre} y="14">{cell.letter}</text>
  {#if cell.value === null}
    <rect class="tombstone" x={left} y="17" width={inner} height={CELL_HEIGHT_PX - 18} rx="2" />
    <text class="del" x={centre} y="28.5">del</text>
  {:else}
    <text x={centre} y="28.5">{cell.value}</text>
  {/if}
  {#if cell.tone === 'dropped'}
    <line x1={left} y1={CELL_HEIGHT_PX - 1} x2={toPercent(x + 0.97 * width)} y2="1" />
  {/if}
</g>

<style>
.calm {
  --face: var(--calm);
  --on-face: var(--on-calm);
}
.input {
  --face: var(--active-wash);
  --on-face: var(--ink);
}
.current {
  --face: var(--active);
  --on-face: var(--on-active);
}
.output {
  --face: var(--fresh);
  --on-face: var(--on-fresh);
}
.dropped {
  --face: var(--card);
  --on-face: var(--soft);
}
rect {
  fill: var(--face);
}
.marked > rect:first-child {
  stroke: var(--accent);
  stroke-width: 3;
}
text {
  font-size: 12px;
  text-anchor: middle;
  fill: var(--on-face);
}
.key {
  font: 700 14px var(--mono);
}
.tombstone {
  fill: var(--danger);
}
.del {
  font-weight: 700;
  fill: var(--on-danger);
}
line {
  stroke: var(--danger-ink);
  stroke-width: 1.5;
}
</style>
