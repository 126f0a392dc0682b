<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import { getPartition } from './assignment.ts';
import { KEYS, MAX_PARTITIONS } from './engine.ts';

/** The producer, and the partition of each key before and after a partition is added. */
interface Props {
  /** Fraction of the picture. */
  width: number;
  partitionCount: number;
  /** Key that this step sends or moves, if any. */
  activeKey: string | undefined;
  /** Left edge of the partitions, and the height of the middle of one of them. */
  target: { readonly x: number; readonly getY: (partition: number) => number };
}
const { width, partitionCount, activeKey, target }: Props = $props();

const COUNTS = [MAX_PARTITIONS - 1, MAX_PARTITIONS];
const getX = (column: number) => toPercent(width * [0.13, 0.43, 0.8][column]!);
const getY = (row: number) => 95 + 28 * row;
</script>

<g transform="translate(11 13)"><Machine width={22} isHeadOnly /></g>
<text class="name" x="26" y="18">Producer</text>
<text class="small" y="42">hash<tspan class="is-wide-only">(key)</tspan> mod n</text>
<rect class="card" y="52" width={toPercent(width)} height="201" rx="4" />
<g class="table">
  <text x={getX(0)} y="71">key</text>
  {#each COUNTS as count, i (count)}
    <text class={{ name: count === partitionCount }} x={getX(i + 1)} y="71">n={count}</text>
  {/each}
  {#each KEYS as key, row (key)}
    {const y = $derived(getY(row))}
    <g class={{ active: key === activeKey }}>
      {#if key === activeKey}
        <rect y={y - 13} width={toPercent(width)} height="26" rx="3" />
        <line
          x1={toPercent(width)}
          y1={y}
          x2={toPercent(target.x)}
          y2={target.getY(getPartition(key, partitionCount))}
        />
      {/if}
      <text class="name" x={getX(0)} y={y + 4}>{key}</text>
      {#each COUNTS.filter((count) => count <= partitionCount) as count, i (count)}
        <text class={{ name: count === partitionCount }} x={getX(i + 1)} y={y + 4}>
          P{getPartition(key, count)}
        </text>
      {/each}
    </g>
  {/each}
</g>

<style>
text {
  font-size: var(--stage-small);
}
.name {
  font-weight: 700;
}
.card {
  fill: var(--card);
}
.table text {
  text-anchor: middle;
}
.active rect {
  fill: var(--active);
}
.active text {
  fill: var(--on-active);
}
line {
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
