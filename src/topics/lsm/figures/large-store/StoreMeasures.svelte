<script lang="ts">
import { formatCount } from '#core/format.ts';
import { toPercent } from '#drawing/percent.ts';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import type { Measures } from '../../engine/large-store/history.ts';
import { formatDecimalBytes } from '../../engine/sizes.ts';

/** The heading of a store: its name, and three measures with bars. */
interface Props {
  name: string;
  tableCount: number;
  measures: Measures;
  /** Measures of both stores at the end of the run, which set the scale of the bars. */
  finals: readonly Measures[];
}
const { name, tableCount, measures, finals }: Props = $props();

const formatFactor = (value: number): string => value.toFixed(1);
const BARS = [
  {
    field: 'writeAmplification',
    wide: 'write amplification',
    narrow: 'write amp.',
    format: formatFactor,
  },
  { field: 'readAmplification', wide: 'mean read amp.', narrow: 'read amp.', format: formatFactor },
  { field: 'peakBytes', wide: 'peak on disk', narrow: 'peak', format: formatDecimalBytes },
] as const;
const PLACES = {
  wide: { left: 0.14, step: 0.295, y: 14 },
  narrow: { left: 0, step: 0.345, y: 29 },
} as const;
const count = $derived(formatCount(tableCount, 'SSTable'));
</script>

<TwoLayouts>
  {#snippet children(layout)}
    {const { left, step, y } = $derived(PLACES[layout])}
    <text class="bold" x="-28" y="13">{name}</text>
    {#if layout === 'wide'}
      <text class="small" x="-28" y="30">{count}</text>
    {:else}
      <text class="small" x="100%" y="13" text-anchor="end">{count}</text>
    {/if}
    {#each BARS as { field, format, ...names }, i (field)}
      {const x = $derived(toPercent(left + i * step))}
      {const share = $derived(measures[field] / Math.max(...finals.map((each) => each[field])))}
      <g data-part="{name} {names.narrow.split(' ')[0]}">
        <text class="small" {x} {y}>
          <tspan class="value">{format(measures[field])}</tspan>
          {names[layout]}
        </text>
        <rect class="well" {x} y={y + 5} width={toPercent(step - 0.035)} height="5" rx="2.5" />
        <rect
          class="bar"
          {x}
          y={y + 5}
          width={toPercent((step - 0.035) * Math.min(1, share))}
          height="5"
          rx="2.5"
        />
      </g>
    {/each}
  {/snippet}
</TwoLayouts>

<style>
.value {
  font-size: 14px;
  font-weight: 700;
}
.value,
.bar {
  fill: var(--ink);
}
@container (max-width: 359px) {
  text.small.small,
  .value {
    font-size: 12px;
    letter-spacing: -0.02em;
  }
}
</style>
