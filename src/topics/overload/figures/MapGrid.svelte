<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { withCustomConfig } from '#core/engine.ts';
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  estimateTriggerStall,
  getRecoveryThreshold,
  MAP_LOADS,
  MAP_POLICIES,
  MAP_POLICY_IDS,
  MAP_STOPS,
  type Tile,
} from '../engine/map.ts';
import { formatSeconds, SMALL_SERVER } from '../engine/presets.ts';
import { isRecovering, MAP_VIEWS, type mapEngine, tileScenario } from '../scenarios/map.ts';

const { height }: { height: number } = $props();
const stage = getStage<typeof mapEngine>();
const { frame, controller } = $derived(stage);
const view = $derived(MAP_VIEWS[frame.state.view]!);
const { policy } = $derived(view);
/** The first map is shown without the boundaries, which the next frame adds. */
const showsLaws = $derived(view.label !== 'three-retries');

/** Grid layout: horizontal values are fractions of the width, and vertical ones pixels. */
const GRID = { left: 0.13, pitch: 0.087, width: 0.08, top: 66, rowPitch: 24, height: 19 };
const GAP = GRID.pitch - GRID.width;
const BOTTOM_PX = GRID.top + MAP_STOPS.length * GRID.rowPitch;
const getLeft = (column: number): number => GRID.left + column * GRID.pitch;
const getTop = (row: number): number => GRID.top + row * GRID.rowPitch;
/** Piecewise linear scales to the centres of the tiles. */
const toX = scaleLinear(
  MAP_LOADS,
  MAP_LOADS.map((_, i) => getLeft(i) + GRID.width / 2),
);
const toY = scaleLinear(
  MAP_STOPS,
  MAP_STOPS.map((_, i) => getTop(i) + GRID.height / 2),
);
const tiles = MAP_STOPS.flatMap((stop, row) =>
  MAP_LOADS.map((load, column) => ({ stop, row, load, column })),
);

const edge = $derived(policy && getRecoveryThreshold(policy));
/** Segments of the two laws. The fatal stop applies only right of the edge, and from 50 %. */
const laws = $derived.by(() => {
  if (!edge || edge === 100) return [];
  const slope = MAP_LOADS.filter((load) => load >= Math.max(50, edge)).map((load) => ({
    x: toPercent(toX(load)),
    y: toY(SMALL_SERVER.timeout! * estimateTriggerStall(load / 100)),
  }));
  const x = toPercent(getLeft(MAP_LOADS.filter((load) => load < edge).length) - GAP / 2);
  return [
    { x1: x, y1: GRID.top - 3, x2: x, y2: BOTTOM_PX - 2 },
    ...slope.slice(1).map((to, i) => ({ x1: slope[i]!.x, y1: slope[i]!.y, x2: to.x, y2: to.y })),
  ];
});

async function play(tile: Tile) {
  // This component is destroyed when the tile opens, so its props are read before.
  const { open, playToEnd } = controller!;
  await open(withCustomConfig(tileScenario, tile));
  playToEnd('through');
}

describePicture(() => ({
  Policy: policy ? MAP_POLICIES[policy].label : 'none chosen yet',
  'Does the server recover?': policy && [
    ['Utilization', 'Stalls from which it recovers'],
    ...MAP_LOADS.map((load, column) => [
      `${load}%`,
      MAP_STOPS.filter((_, row) => isRecovering(policy, row, column))
        .map((stop) => formatSeconds(stop))
        .join(', ') || 'none',
    ]),
  ],
}));
</script>

<Stage {height}>
  {#snippet picture()}
    {#if !controller && policy}
      <text class="strong" x={toPercent(GRID.left)} y="30">{MAP_POLICIES[policy].label}</text>
    {/if}
    <text class="small" y={GRID.top - 7}> length of the stall </text>
    {#each MAP_STOPS as stop, row (stop)}
      <text class="tick" x={toPercent(GRID.left - 0.015)} y={getTop(row) + 15} text-anchor="end">
        {formatSeconds(stop)}
      </text>
    {/each}
    <text class="small" x="100%" y={BOTTOM_PX + 31} text-anchor="end">
      utilization before the stall (%)
    </text>
    {#each MAP_LOADS as load (load)}
      <text class="tick" x={toPercent(toX(load))} y={BOTTOM_PX + 13} text-anchor="middle">
        {load}
      </text>
    {/each}
    {#each tiles as { row, column } (`${row} ${column}`)}
      {const box = $derived({
        x: toPercent(getLeft(column)),
        y: getTop(row),
        width: toPercent(GRID.width),
        height: GRID.height,
        rx: 3,
      })}
      {const isUp = $derived(policy && isRecovering(policy, row, column))}
      <g class={['face', { shown: !policy }]}><rect class="well" {...box} /></g>
      <g class={['face', { shown: isUp === false }]}><rect class="stuck" {...box} /></g>
      <g class={['face', { shown: isUp }]}>
        <rect class="side" {...box} y={box.y + 2.5} />
        <rect class="top" {...box} />
        {#if isUp && !isRecovering('three-retries', row, column)}<circle
            cx={toPercent(getLeft(column) + GRID.width / 2)}
            cy={box.y + GRID.height / 2}
            r="3.5"
          />{/if}
      </g>
    {/each}
    {#each showsLaws ? laws : [] as segment, i (i)}
      <line class="halo" {...segment} /><line
        class={['law', { threshold: i === 0 }]}
        {...segment}
      />
    {/each}
    {#if controller && policy}
      <text class="small wide" x={toPercent(GRID.left)} y={BOTTOM_PX + 31}>
        Select a tile to watch its run.
      </text>
    {/if}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      {#each [['wide', 'label'], ['narrow', 'shortLabel']] as const as [layout, key] (layout)}
        <header class={layout}>
          <Switch
            label="Policy"
            labelPlace="hidden"
            options={MAP_POLICY_IDS.map((id) => [id, MAP_POLICIES[id][key]] as const)}
            value={policy}
            onchange={(id) =>
              controller.goToFrame(MAP_VIEWS.findIndex((each) => each.policy === id))}
          />
        </header>
      {/each}
    {/if}
    {#if controller && policy}
      <div role="group" aria-label="Tiles" data-arrows {@attach attachArrowKeys(MAP_LOADS.length)}>
        {#each tiles as { load, stop, row, column } (`${row} ${column}`)}
          <button
            type="button"
            aria-label="{formatSeconds(stop)} at {load}%: {isRecovering(policy, row, column)
              ? 'recovers'
              : 'stays overloaded'}"
            style:left={toPercent(getLeft(column) - GAP / 2)}
            style:top="{getTop(row) - 2}px"
            style:width={toPercent(GRID.pitch)}
            style:height="{GRID.rowPitch}px"
            onclick={() => play({ policy, load, stop })}
          ></button>
        {/each}
      </div>
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['fresh', 'recovers']]}>
      <LegendItem meaning="stays overloaded">
        <rect class="stuck" x="-7" y="-6" width="14" height="12" rx="2" />
      </LegendItem>
      <LegendItem meaning="recovers, unlike with 3 retries alone" drawnAs=".top + circle">
        <rect class="top" x="-7" y="-7" width="14" height="14" rx="3" /><circle r="3" />
      </LegendItem>
      <LegendItem meaning="recovery threshold" drawnAs=".threshold">
        <line class="law threshold" y1="-8" y2="8" />
      </LegendItem>
      <LegendItem meaning="tipping point">
        <line class="law" x1="-9" x2="9" y1="4" y2="-4" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
/* A tile turns over: its old face folds, and then the new one unfolds. */
.face {
  transform: scaleY(0);
  transform-box: fill-box;
  transform-origin: center;
}
.face.shown {
  transform: none;
}
@media (prefers-reduced-motion: no-preference) {
  :global(html:not([data-motion='off'])) .face {
    transition: transform 250ms ease-in;
    &.shown {
      transition: transform 250ms ease-out 250ms;
    }
  }
}
.top {
  fill: var(--fresh);
}
.side {
  fill: color-mix(in oklch, var(--fresh), black 46%);
}
circle {
  fill: var(--board);
}
.stuck {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.6;
  stroke-dasharray: 4 3;
}
.halo {
  stroke: var(--board);
  stroke-width: 6;
  stroke-linecap: round;
}
.law {
  stroke: var(--ink);
  stroke-width: 2.5;
  stroke-dasharray: 7 4;
}
.threshold {
  stroke-dasharray: none;
}
.tick {
  font-size: 14px;
  font-weight: 650;
}
header {
  position: absolute;
  right: 0;
  top: 0;
  white-space: nowrap;
}
@container (width < 660px) {
  .wide {
    display: none;
  }
  header {
    font-size: 13px;
  }
  .tick {
    font-size: 13px;
  }
}
@container (width < 340px) {
  header :global(.switch button) {
    min-width: 34px;
    padding: 0 4px;
  }
}
@container (width >= 660px) {
  .narrow {
    display: none;
  }
}
</style>
