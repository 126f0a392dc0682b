<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Slider from '#drawing/Slider.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { LOADS, type LoadPoint, type loadEngine, STEP_MS } from '../engine/load-steps.ts';
import { toRate } from '../engine/presets.ts';
import ServerLane from './ServerLane.svelte';
import TryLegend from './TryLegend.svelte';

const { frame, controller }: StageProps<typeof loadEngine> = $props();
const { points, trace } = $derived(frame.state);
const current = $derived(points.at(-1)!);

/** Vertical positions of the shares 1 and 0. */
const CHART = { top: 148, bottom: 252 };
const TICKS = [20, 40, 60, 80, 100, 120];
const toX = (load: number): string => toPercent((load - 10) / 118);
const toY = ({ share }: Pick<LoadPoint, 'share'>): number =>
  CHART.bottom + share * (CHART.top - CHART.bottom);
const segments = $derived(points.slice(1).map((to, i) => ({ from: points[i]!, to })));
</script>

<Stage height={336} hasLaneNames>
  {#snippet picture()}
    <text class="heading" y="17">{Math.round(toRate(current.load))} callers a second</text>
    <ServerLane {trace} now={points.length * STEP_MS} name="try" y={0} />
    <text y="90">
      send {Math.round(current.triesPerSecond)} tries; it can do {toRate(100)}
    </text>
    {#each [['all', 1], ['nobody', 0]] as const as [name, share] (name)}
      <text class="lane" x="-12" y={toY({ share }) + 5} text-anchor="end">{name}</text>
      <line class="rule" x2="100%" y1={toY({ share })} y2={toY({ share })} />
    {/each}
    <text class="soft" y={CHART.top - 20}>who is answered, by load</text>
    {#each TICKS as load (load)}
      <text class="tick soft" x={toX(load)} y={CHART.bottom + 30} text-anchor="middle">
        {load}<tspan class:wide={load !== TICKS[0]}>{' '}%</tspan>
      </text>
    {/each}
    {#each segments as { from, to }, i (i)}
      {@const isDown = to.load < from.load}
      <g class:down={isDown} data-shared-id="segment {i}" data-motion-phase="2">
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
        class:stuck={point.share < 1}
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
  {#snippet overlay()}
    {#if controller}
      <p>
        <Slider
          label="Load"
          min={0}
          max={LOADS.length - 1}
          value={LOADS.findIndex((load) => load === current.load)}
          format={(i) => `${LOADS[i]} %`}
          onchange={(i) => controller.act({ type: 'load', load: LOADS[i]! })}
        />
      </p>
    {/if}
  {/snippet}
  {#snippet legend()}<TryLegend />{/snippet}
</Stage>

<style>
.heading {
  font-weight: 700;
}
.tick {
  font-size: 13px;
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
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2;
}
.current {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
p {
  position: absolute;
  inset: auto 0 0;
  margin: 0;
  font-weight: 700;
}
p :global(label) {
  display: flex;
}
p :global(label input) {
  flex: 1;
}
@container (width < 560px) {
  .wide {
    display: none;
  }
}
</style>
