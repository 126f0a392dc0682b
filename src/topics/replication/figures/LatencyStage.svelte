<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import {
  computeCosts,
  type LatencyState,
  type latencyEngine,
  MAX_DELAY_MS,
  NEAR_DELAY_MS,
} from '../engine/latency.ts';
import LatencyControls from './LatencyControls.svelte';

/** One write and the standbys' replies on a time axis, above the three costs of the delay. */
const stage = getStage<typeof latencyEngine>();
const { frame, frames, controller } = $derived(stage);
const settings = $derived(frame.state);
const { commitMs, staleMs, readMs } = $derived(computeCosts(settings));

const END_MS = 2 * MAX_DELAY_MS;
const scale = createXScale(0, END_MS);
const toX = (ms: number): string => scale(Math.min(ms, END_MS));
const LANE_Y = { A: 22, B: 74, C: 126 } as const;
const LANES = [
  ['A', 'primary'],
  ['B', 'near'],
  ['C', 'distant'],
] as const;

const bars = $derived([
  { name: 'Commit', verb: 'waits', fromMs: 0, ms: commitMs, tone: 'wait' },
  { name: 'C', verb: 'is stale', fromMs: commitMs, ms: staleMs, tone: 'stale' },
  { name: 'Read at C', verb: 'waits', fromMs: commitMs, ms: readMs, tone: 'wait' },
]);

function change(changes: Partial<LatencyState>): void {
  const action = { type: 'set', ...settings, ...changes } as const;
  const isOwnFrame = controller?.lastAction && frame.index === frames.length - 1;
  if (isOwnFrame && controller.replaceLastAction) controller.replaceLastAction(action);
  else controller?.act(action);
}

describePicture(() => ({
  'Delay to C':
    settings.delayMs === null ? 'partition: no message reaches C' : `${settings.delayMs} ms`,
  Costs: bars.map(
    ({ name, verb, ms }) =>
      `${name} ${verb} ${ms === Infinity ? 'until the partition ends' : `for ${ms} ms`}`,
  ),
}));
</script>

{#snippet exchange(y: number, delayMs: number)}
  <line class="write" x1="0" y1={LANE_Y.A} x2={toX(delayMs)} y2={y} />
  <line class="reply" x1={toX(delayMs)} y1={y} x2={toX(2 * delayMs)} y2={LANE_Y.A} />
  <line class="applied" x1={toX(delayMs)} x2="100%" y1={y} y2={y} />
{/snippet}

<div>
  <Stage height={330} panelWidth={320}>
    {#snippet picture()}
      <Axis {scale} y={288} ticks={[0, 50, 100, 150, 200]} gridHeight={270} />
      <text class="small" x="100%" y="326" text-anchor="end">time since the write, in ms</text>
      {#each LANES as [id, role] (id)}
        <text class="name" x="-76" y={LANE_Y[id] + 5}>
          {id} <tspan class="small">{role}</tspan>
        </text>
        <line class="rule" x2="100%" y1={LANE_Y[id]} y2={LANE_Y[id]} />
      {/each}
      <line class="applied" x2="100%" y1={LANE_Y.A} y2={LANE_Y.A} />
      {@render exchange(LANE_Y.B, NEAR_DELAY_MS)}
      {#if settings.delayMs === null}
        <text class="partition" x="50%" y={LANE_Y.C - 10}>partition: no message reaches C</text>
      {:else}
        {@render exchange(LANE_Y.C, settings.delayMs)}
      {/if}
      {#if commitMs < Infinity}
        <circle cx={toX(commitMs)} cy={LANE_Y.A} r="7" />
      {/if}
      {#each bars as { name, verb, fromMs, ms, tone }, i (name)}
        {const y = $derived(152 + 44 * i)}
        {const startMs = $derived(ms > 0 ? fromMs : 0)}
        {const isInside = $derived(ms >= 60)}
        <text class="name" x="-76" y={y + 15}>{name}</text>
        <text class="small" x="-76" y={y + 31}>{verb}</text>
        <rect class="well" {y} width="100%" height="36" rx="3" />
        <rect
          data-shared-id="bar {i}"
          class={tone}
          x={toX(startMs)}
          {y}
          width={toX(Math.min(ms, END_MS - startMs))}
          height="36"
          rx="3"
        />
        <text
          class="value {isInside ? `on-${tone}` : ''}"
          data-cost={i}
          data-shared-id="cost {i}"
          x={toX(isInside ? startMs : startMs + ms)}
          dx="8"
          y={y + 23}
        >
          {ms === Infinity ? 'until the partition ends' : `${ms} ms`}
        </text>
      {/each}
    {/snippet}
    {#snippet panel()}<LatencyControls {settings} onchange={controller && change} />{/snippet}
    {#snippet legend()}
      <Legend>
        <LegendItem meaning="write"><path class="write" d="M-8-5 8 5" /></LegendItem>
        <LegendItem meaning="reply"><path class="reply" d="M-8 5 8-5" /></LegendItem>
        <LegendItem meaning="node has the write"><path class="applied" d="M-9 0H9" /></LegendItem>
        <LegendItem meaning="commit returns"><circle r="7" /></LegendItem>
      </Legend>
    {/snippet}
  </Stage>
</div>

<style>
div > :global(.sheet) {
  margin-left: 76px;
}
.name,
.value,
.partition {
  font-size: 14px;
  font-weight: 700;
}
.name .small {
  font-weight: 400;
}
.partition {
  fill: var(--danger-ink);
  text-anchor: middle;
}
.write,
.reply {
  stroke: var(--accent);
  stroke-width: 2;
}
.reply {
  stroke-dasharray: 5 3;
}
.applied {
  stroke: var(--calm-line);
  stroke-width: 6;
}
circle {
  fill: var(--fresh);
  stroke: var(--card);
  stroke-width: 2;
}
.wait {
  fill: var(--accent);
}
.stale {
  fill: var(--danger);
}
.on-wait {
  fill: var(--on-accent);
}
.on-stale {
  fill: var(--on-danger);
}
</style>
