<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { type Count, KEYS } from './model.ts';

/** A bar for each frequent key. Horizontal measures are fractions of the picture. */
interface Props {
  name: string;
  left: number;
  /** Length of the bar for a count of 1. */
  unit: number;
  y: number;
  counts: readonly Count[];
  /** Counts in the previous frame. A bar that has changed is marked. */
  previous: readonly Count[];
  /** Counts that are drawn as dashed outlines, for comparison. */
  truth?: readonly Count[];
}
const { name, left, unit, y, counts, previous, truth = [] }: Props = $props();

const find = (list: readonly Count[], key: number) =>
  list.find((each) => each.key === key)?.count ?? 0;
const x = $derived(toPercent(left));
</script>

{#each KEYS as letter, key (letter)}
  {const count = $derived(find(counts, key))}
  {const actual = $derived(find(truth, key))}
  {const top = $derived(y + 18 * key)}
  <text class="count" {x} dx="6" y={top + 12}>{letter}</text>
  <text class="count" {x} dx="33" y={top + 12} text-anchor="end">{count || '–'}</text>
  <g transform="translate(37 {top})">
    <rect
      data-shared-id="{name} {letter}"
      {x}
      width={toPercent(count * unit)}
      height="14"
      rx="2"
      fill="var(--{count === find(previous, key) ? 'calm' : 'active'})"
    />
    {#if actual > 0}
      <rect class="truth" {x} width={toPercent(actual * unit)} height="14" rx="2" />
      <text class="small" x={toPercent(left + actual * unit)} dx="5" y="12">
        <tspan class="is-wide-only">{'true count: '}</tspan>{actual}
      </text>
    {/if}
  </g>
{/each}

<style>
.count {
  font-size: var(--stage-small);
  font-weight: 700;
}
rect {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.truth {
  fill: none;
  stroke: var(--ink);
  stroke-dasharray: 3 3;
  stroke-width: 1;
}
</style>
