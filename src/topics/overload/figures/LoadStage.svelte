<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import { LOADS, type LoadPoint, type loadEngine, STEP_MS } from '../engine/load-steps.ts';
import { toRate } from '../engine/presets.ts';
import AttemptLegend from './AttemptLegend.svelte';
import ServerLane from './ServerLane.svelte';
import SettingsRow from './SettingsRow.svelte';

const stage = getStage<typeof loadEngine>();
const { frame, controller } = $derived(stage);
const { points, trace } = $derived(frame.state);
const current = $derived(points.at(-1)!);

/** Vertical positions of the shares 1 and 0. */
const CHART = { top: 120, bottom: 238 };
const TICKS = [20, 40, 60, 80, 100, 120];
const toX = createXScale(-13, 129);
const shareScale = scaleLinear([CHART.bottom, CHART.top]);
const toY = ({ share }: Pick<LoadPoint, 'share'>): number => shareScale(share);
const segments = $derived(points.slice(1).map((to, i) => ({ from: points[i]!, to })));

describePicture(() => ({
  'Loads so far, in order': points.map(
    ({ load, share }) => `${load}% of capacity: ${Math.round(100 * share)}% succeed`,
  ),
}));
</script>

<Stage height={290} panel={slider} panelPlace="below" isPanelBrief>
  {#snippet picture()}
    <ServerLane
      {trace}
      now={points.length * STEP_MS}
      title="{Math.round(toRate(current.load))}/s new, {Math.round(
        current.triesPerSecond,
      )}/s with retries"
    />
    <rect class="card" y="82" width="100%" height="208" rx="4" />
    <text class="heading" x="10" y="100">Requests that succeed</text>
    {#each [1, 0.75, 0.5, 0.25, 0] as share (share)}
      <text class="small" x="40" y={toY({ share }) + 4} text-anchor="end">{100 * share}%</text>
      <line class="rule" x1="50" x2="98%" y1={toY({ share })} y2={toY({ share })} />
    {/each}
    {#each TICKS as load (load)}
      <text class="small" x={toX(load)} y={CHART.bottom + 27} text-anchor="middle">{load}%</text>
    {/each}
    <text class="small" x="55%" y={CHART.bottom + 44} text-anchor="middle">
      new requests, as a share of capacity
    </text>
    {#each segments as { from, to }, i (i)}
      {const isDown = $derived(to.load < from.load)}
      <g class={{ down: isDown }} data-shared-id="segment {i}" data-motion-phase="2">
        <line class="way" x1={toX(from.load)} y1={toY(from)} x2={toX(to.load)} y2={toY(to)} />
        {#if from.share === to.share && Math.abs(to.load - from.load) >= 20}
          <svg x={toX((from.load + to.load) / 2)} y={toY(to)} overflow="visible">
            <path d={isDown ? 'M6 -7v14L-7 0z' : 'M-6 -7v14L7 0z'} />
          </svg>
        {/if}
      </g>
    {/each}
    {#each points as point, i (i)}
      <circle
        class={{ stuck: point.share < 1 }}
        cx={toX(point.load)}
        cy={toY(point)}
        r="6"
        data-shared-id="point {i}"
        data-motion-phase="2"
      />
    {/each}
    <SharedElement name="current" x={toX(current.load)} y={toY(current)}>
      <circle class="current" r="11" />
    </SharedElement>
  {/snippet}
  {#snippet legend()}
    <AttemptLegend>
      <LegendItem meaning="load rises"><line class="way" x1="-9" x2="9" /></LegendItem>
      <LegendItem meaning="load falls">
        <g class="down"><line class="way" x1="-9" x2="9" /></g>
      </LegendItem>
      <LegendItem meaning="now"><circle class="current" r="6" /></LegendItem>
    </AttemptLegend>
  {/snippet}
</Stage>

{#snippet slider()}
  <SettingsRow>
    <Slider
      label="Load"
      min={0}
      max={LOADS.length - 1}
      value={LOADS.findIndex((load) => load === current.load)}
      format={(i) => `${LOADS[i]}%`}
      onchange={(i) => controller?.act({ type: 'load', load: LOADS[i]! })}
    />
  </SettingsRow>
{/snippet}

<style>
.card {
  fill: var(--card);
}
.heading {
  font-size: 14px;
  font-weight: 700;
}
.way {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.down .way {
  stroke-dasharray: 6 4;
}
path {
  fill: var(--ink);
}
circle {
  fill: var(--fresh);
}
.stuck {
  fill: var(--card);
  stroke: var(--danger);
  stroke-width: 2;
}
.current {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
