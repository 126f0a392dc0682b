<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from './description.svelte.ts';
import { toPercent } from './percent.ts';
import type { FractionScale } from './scale.ts';

type Point = readonly [time: number, value: number];

/** Series over time, drawn up to `now`. Put an `Axis` with the same scale below the chart. */
interface Props {
  /** Quantity and unit of the vertical axis, written above the chart. */
  title: string;
  series: readonly {
    /** Label that follows the end of the line. A chart with one series needs none. */
    readonly name?: string;
    /** Name of a colour's CSS custom property, without dashes. */
    readonly colour: string;
    /** Points in chronological order. */
    readonly points: readonly Point[];
  }[];
  scale: FractionScale;
  /** Top of the plot, in CSS pixels. The title takes 24 px above it. */
  y: number;
  height: number;
  /** Values with a grid line, ascending from 0. The last is the top of the plot. */
  ticks: readonly number[];
  /** Value of a dashed line, such as a target. Name it in the legend. */
  guide?: number;
  /** Current time, usually from `interpolate`. */
  now: number;
}
const { title, series, scale, y, height, ticks, guide, now }: Props = $props();
const [axisStart, axisEnd] = $derived(scale.domain() as [number, number]);
const [plotLeft, plotRight] = $derived(scale.range() as [number, number]);

const LABEL_HEIGHT_PX = 16;
const getY = $derived(scaleLinear([0, ticks.at(-1)!], [y + height, y]).clamp(true));
const [left, right] = $derived([toPercent(plotLeft), toPercent(plotRight)]);
const nowX = $derived(toPercent(scale(now)));
const isLate = $derived(now > (axisStart + axisEnd) / 2);

/** Returns the points up to `now`, with a last one exactly at `now`. */
function clip(points: readonly Point[]): readonly Point[] {
  const past = points.filter(([time]) => time <= now);
  const [time, value] = past.at(-1) ?? [now, 0];
  const next = points[past.length];
  const slope = next && past.length > 0 ? (next[1] - value) / (next[0] - time) : 0;
  return [...past, [now, value + slope * (now - time)]];
}

const lines = $derived.by(() => {
  const clipped = series.map((each) => {
    const points = clip(each.points);
    const endY = getY(points.at(-1)![1]);
    return { ...each, points, endY, labelY: endY - 8 };
  });
  // The lowest of several labels goes below its line if it fits. The others are stacked upwards.
  const named = clipped.filter(({ name }) => name).sort((a, b) => b.endY - a.endY);
  const lowest = named.length > 1 ? named[0] : undefined;
  if (lowest && lowest.endY + 22 < y + height) lowest.labelY = lowest.endY + 20;
  let lowestFree = Infinity;
  for (const line of named) {
    line.labelY = Math.min(line.labelY, lowestFree);
    lowestFree = line.labelY - LABEL_HEIGHT_PX;
  }
  return clipped;
});

const round = (value: number): number => Number(value.toFixed(2));
describePicture(() => {
  const values = lines.map(({ name, points }) => {
    const [latest, highest] = [points.at(-1)![1], Math.max(...points.map(([, value]) => value))];
    return `${name ? `${name} ` : ''}now ${round(latest)}, highest so far ${round(highest)}`;
  });
  return { [title]: values.join('; ') };
});
</script>

<text class="title" x={left} dx="-22" y={y - 12}>{title}</text>
{#each ticks as tick (tick)}
  <line class="rule" x1={left} x2={right} y1={getY(tick)} y2={getY(tick)} />
  <text class="small" x={left} dx="-6" y={getY(tick) + 4} text-anchor="end">{tick}</text>
{/each}
{#if guide !== undefined}
  <line class="guide" x1={left} x2={right} y1={getY(guide)} y2={getY(guide)} />
{/if}
<line class="now" x1={nowX} x2={nowX} y1={y} y2={y + height} />
<svg
  x={left}
  {y}
  width={toPercent(plotRight - plotLeft)}
  {height}
  viewBox="{axisStart} {y} {axisEnd - axisStart} {height}"
  preserveAspectRatio="none"
  overflow="visible"
>
  {#each lines as { colour, points }, i (i)}
    <polyline
      points={points.map(([time, value]) => `${time},${getY(value).toFixed(1)}`).join(' ')}
      stroke="var(--{colour})"
    />
  {/each}
</svg>
{#each lines as { name, colour, endY, labelY }, i (i)}
  <circle cx={nowX} cy={endY} r="3.5" fill="var(--{colour})" />
  {#if name}
    <text
      class="series"
      style:fill="color-mix(in oklab, var(--{colour}) 70%, var(--ink))"
      x={nowX}
      dx={isLate ? -7 : 7}
      y={labelY}
      text-anchor={isLate ? 'end' : 'start'}
    >
      {name}
    </text>
  {/if}
{/each}

<style>
.title,
.series {
  font-size: var(--stage-small);
  font-weight: 700;
}
.series {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 3px;
}
polyline {
  fill: none;
  stroke-width: 2.5;
  stroke-linejoin: round;
  vector-effect: non-scaling-stroke;
}
.guide {
  stroke: var(--ink);
  stroke-dasharray: 4 4;
}
.now {
  stroke: var(--active);
  stroke-width: 4;
}
</style>
