<script lang="ts">
import { createXScale } from '#drawing/scale.ts';
import type { VacuumState } from './engine.ts';
import { findLastMove } from './view.ts';

/** The pages that the latest step has cut from the file, and the path of the last row that left them. */
interface Props {
  state: VacuumState;
  columns: number;
}
const { state, columns }: Props = $props();
const id = $props.id();

/** A dropped partition has the first columns, and its rows do not move. */
const isDrop = $derived(state.config.retention === 'partitions');
const first = $derived(isDrop ? 0 : state.table.pages.length);
const count = $derived(state.before.pages.length - state.table.pages.length);
const move = $derived(isDrop ? null : findLastMove(state));
const getX = $derived(createXScale(0, columns));
const getY = (slot: number): number => 56 + 25 * slot;
</script>

{#each { length: count }, i (i)}
  <rect class="released" x={getX(first + i + 0.02)} y="22" width={getX(0.96)} height="198" rx="4" />
  <text
    class="small"
    x={getX(first + i + 0.5)}
    y="38"
    text-anchor="middle"
    text-decoration="line-through"
  >
    <tspan class="is-wide-only">page{' '}</tspan>{first + i + 1}
  </text>
{/each}
{#if move}
  {const { from, to } = $derived(move)}
  {const x = $derived(getX(from.page + 0.5))}
  <marker {id} markerWidth="5" markerHeight="5" refX="4" refY="2.5" orient="auto">
    <path d="M0 0 5 2.5 0 5z" fill="var(--accent)" />
  </marker>
  <line x1={x} x2={x} y1={getY(from.slot)} y2={getY(to.slot)} />
  <line
    x1={x}
    x2={getX(to.page + 1)}
    y1={getY(to.slot)}
    y2={getY(to.slot)}
    marker-end="url(#{id})"
  />
  <rect
    class="origin"
    x={getX(from.page + 0.08)}
    y={getY(from.slot) - 10}
    width={getX(0.84)}
    height="20"
    rx="3"
  />
  <text class="small" {x} y={getY(from.slot) + 5} text-anchor="middle">{move.id}</text>
{/if}
<svg x={getX(first + count / 2)} y="121" overflow="visible" text-anchor="middle">
  {#if isDrop || count > columns / 2}
    <rect class="note" x="-78" y="-28" width="156" height="66" rx="4" />
    <text class="lane" y="-7">{8 * count} kB returned</text>
    <text class="small" y="11">to the operating</text>
    <text class="small" y="27">system</text>
  {:else}
    <rect class="note" x="-11" y="-56" width="22" height="112" rx="4" />
    <text class="heading" transform="rotate(-90)" y="4">{8 * count} kB returned</text>
  {/if}
</svg>

<style>
.released {
  fill: var(--fresh);
  fill-opacity: 0.12;
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.note {
  fill: var(--card);
}
.origin {
  fill: var(--card);
  stroke: var(--accent);
  stroke-dasharray: 3 2;
}
line {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
