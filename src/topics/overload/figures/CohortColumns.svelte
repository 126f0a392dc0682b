<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { Cohort } from '../engine/measure.ts';

/** One column for each interval: the share of its requests that succeeded, in their outline. */
interface Props {
  cohorts: readonly Cohort[];
  /** Number of columns that the width is divided into. */
  count: number;
  /** Number of leading cohorts whose unanswered requests have timed out at least once. */
  overdueCount?: number;
  y: number;
  height: number;
}
const { cohorts, count, overdueCount = count, y, height }: Props = $props();
const width = $derived(toPercent(0.88 / count));
</script>

{#each cohorts.slice(0, count) as { arrived, answered }, i (i)}
  {const x = $derived(toPercent(i / count))}
  {const share = $derived(arrived === 0 ? 0 : answered / arrived)}
  {#if answered < arrived}
    <rect
      class={['unanswered', { overdue: i < overdueCount, thin: count > 30 }]}
      {x}
      {y}
      {width}
      {height}
    />
  {/if}
  <rect class="answered" {x} y={y + height * (1 - share)} {width} height={height * share} />
{/each}

<style>
.answered {
  fill: var(--fresh);
}
.unanswered {
  fill: var(--well);
}
.overdue {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.6;
  stroke-dasharray: 4 3;
}
.thin {
  stroke-width: 1;
}
</style>
