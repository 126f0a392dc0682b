<script lang="ts">
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import type { FractionScale } from '#drawing/scale.ts';
import type { listLanes } from './view.ts';

/** Lanes that are too low for a `Gantt`. All bars of one tone are one path, which is cut off at `now`. */
interface Props {
  lanes: ReturnType<typeof listLanes>;
  scale: FractionScale;
  y: number;
  height: number;
  now: number;
}
const { lanes, scale, y, height, now }: Props = $props();
const [, axisEnd] = $derived(scale.domain() as [number, number]);
const [plotLeft, plotRight] = $derived(scale.range() as [number, number]);

/** Part of a lane's height that its bars fill. */
const FILLED = 0.78;
const paths = $derived(
  (['plain', 'data', 'done'] as const).map((tone) => ({
    fill: TONES[tone].fill,
    path: lanes
      .flatMap(({ bars }, lane) =>
        bars
          .filter((bar) => bar.tone === tone)
          .map(
            ({ from, to }) =>
              `M${from.toFixed(4)} ${lane}h${(to - from).toFixed(4)}v${FILLED}H${from.toFixed(4)}z`,
          ),
      )
      .join(''),
  })),
);
const width = $derived(((plotRight - plotLeft) * now) / axisEnd);
const x = $derived(toPercent(plotLeft + width));
</script>

<rect class="well" x={toPercent(plotLeft)} {y} width={toPercent(plotRight - plotLeft)} {height} />
<svg
  x={toPercent(plotLeft)}
  {y}
  width={toPercent(width)}
  {height}
  viewBox="0 0 {now} {lanes.length}"
  preserveAspectRatio="none"
>
  {#each paths as { fill, path } (fill)}<path d={path} {fill} />{/each}
</svg>
<line x1={x} x2={x} y1={y - 3} y2={y + height} />

<style>
svg {
  overflow: hidden;
}
path {
  stroke: var(--edge);
  stroke-width: 0.5;
  vector-effect: non-scaling-stroke;
}
line {
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
