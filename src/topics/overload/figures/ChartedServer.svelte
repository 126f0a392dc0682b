<script lang="ts">
import type { ComponentProps } from 'svelte';
import { formatInteger } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getSample } from '../engine/series.ts';
import type { Trace } from '../engine/trace.ts';
import ServerLane from './ServerLane.svelte';
import ByWidth from './service/ByWidth.svelte';
import TimeChart from './service/TimeChart.svelte';

/** A server's queue and workers above the chart of its rates, on one card. */
interface Props extends Pick<ComponentProps<typeof TimeChart>, 'units' | 'hasTimeAxis'> {
  trace: Trace;
  /** Time of the frame. */
  now: number;
  title: string;
  /** Prefix of the tiles' shared IDs. */
  name?: string;
  y?: number;
  height: number;
}
const { trace, now, title, name = 'attempt', y = 0, height, ...chart }: Props = $props();
const CHART_Y = 68;
/** A wide card has room for the chart's title in the lane's last row, which frees the top tick. */
const TITLE_Y = { wide: 2, narrow: 17 } as const;
/** Steps shorter than this move single tiles; longer ones run the clock. */
const MIN_SWEEP_MS = 80;
const getQueueTime = interpolate(() => now, MIN_SWEEP_MS);
const getChartTime = interpolate(() => now);

describePicture(() => {
  const { attempts, goodput } = getSample(trace, now);
  const { rate = 1 } = chart.units ?? {};
  return {
    [`${title}, per second`]: `${formatInteger(attempts * rate)} attempts arrive, goodput ${formatInteger(goodput * rate)}`,
  };
});
</script>

<rect width="100%" {y} {height} rx="4" fill="var(--card)" />
<ByWidth>
  {#snippet children(span)}
    <TimeChart
      kind="rates"
      {trace}
      now={getChartTime()}
      until={trace.settings.until}
      y={y + CHART_Y}
      height={height - CHART_Y}
      titleY={span[1] > 0.75 ? TITLE_Y.wide : TITLE_Y.narrow}
      {span}
      {...chart}
    />
  {/snippet}
</ByWidth>
<ServerLane {trace} now={getQueueTime()} {title} {name} {y} hasCard={false} />
