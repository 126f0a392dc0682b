<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import Button from '#drawing/controls/Button.svelte';
import ButtonRow from '#drawing/controls/ButtonRow.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import { isUdpAllowed, type pathEngine } from '../engine/path/engine.ts';
import RouteMap from './path/RouteMap.svelte';
import { createPathView } from './path/view.ts';

/** Route map, and chart of message latencies over time, and of each peer's relayed and direct periods. */
const stage = getStage<typeof pathEngine>();
const { frame, frames, controller } = $derived(stage);
const view = $derived(createPathView(frames, frame.index));
const here = $derived(frames[frame.index]!.state);

/** CSS pixels down. */
const CHART = { top: 138, bottom: 206 };
const ROW_HEIGHT = 28;
const BANDS = CHART.bottom + 34;
const SIDES = ['a', 'b'] as const;
const ROUTE_LABELS = { direct: 'direct', 'peer-relay': 'through C', relay: 'relay' } as const;
const end = $derived(Math.max(1000, ...frames.map(({ state }) => state.net.now)));
const slowest = $derived(
  Math.max(100, ...createPathView(frames, frames.length - 1).dots.map(({ latency }) => latency)),
);
const x = $derived(createXScale(0, end));
const y = $derived(scaleLinear([0, slowest], [CHART.bottom, CHART.top]).nice(2));

describePicture(() => ({
  Time: `${here.net.now / 1000} s`,
  'Latest message':
    view.dots.length > 0 &&
    `${ROUTE_LABELS[view.dots.at(-1)!.route]}, ${view.dots.at(-1)!.latency} ms`,
  'Routes so far': SIDES.map(
    (side) =>
      `${side.toUpperCase()}: ${view.periods.flatMap((each) => (each.side === side ? `${ROUTE_LABELS[each.route]} from ${each.from / 1000} s` : [])).join(', ') || 'none'}`,
  ),
}));
</script>

<Stage height={BANDS + 2 * ROW_HEIGHT} hasLaneNames>
  {#snippet picture()}
    {#each view.outages as { from, to } (from)}
      <rect
        class="outage"
        x={x(from)}
        width={x(to - from)}
        y={CHART.top}
        height={BANDS + 2 * ROW_HEIGHT - CHART.top}
      />
      <text class="out" x={x(from)} dx="6" y={CHART.top + 14}>A: no UDP</text>
    {/each}
    <RouteMap route={view.latestRoute} hasPeerRelay={here.config.hasPeerRelay === true} />
    <text class="lane" x="-12" y={CHART.top - 16} text-anchor="end">delay</text>
    <Axis scale={y} ticks={2} format={(milliseconds) => `${milliseconds} ms`} />
    {#each view.dots as { by, at, latency, route, current }, i (i)}
      <circle
        class={['dot', route, { current }]}
        cx={x(at)}
        cy={y(latency)}
        r={current ? 7 : by === 'a' ? 5 : 4}
      />
    {/each}
    {#each SIDES as side, row (side)}
      {const top = $derived(BANDS + row * ROW_HEIGHT)}
      <text class="lane" x="-12" y={top + 15} text-anchor="end">{side.toUpperCase()} sends</text>
      {#each view.periods.filter((each) => each.side === side) as { from, to, route } (from)}
        <rect
          class="stretch {route}"
          x={x(from)}
          width={x(Math.max(0, to - from))}
          y={top}
          height="20"
          rx="3"
        />
        {#if to - from > end / 7.5}<text
            class="route-label {route}"
            data-shared-id="way {side} {from}"
            x={x((from + to) / 2)}
            y={top + 14}
            text-anchor="middle"
          >
            {ROUTE_LABELS[route]}
          </text>{/if}
      {/each}
      {#each view.droppedProbes.filter(({ by }) => by === side) as { at }, i (i)}<circle
          class="died"
          cx={x(at)}
          cy={top + 22}
          r="3"
        />{/each}
    {/each}
    <line
      class="now"
      x1={x(view.now)}
      x2={x(view.now)}
      y1={CHART.top}
      y2={BANDS + 2 * ROW_HEIGHT - 8}
    />
    <Axis scale={x} y={CHART.bottom} format={(milliseconds) => `${milliseconds / 1000} s`} />
  {/snippet}
  {#snippet panel()}
    {#if controller}
      <div class="presses">
        <ButtonRow columns={2}>
          {#each SIDES as side (side)}
            {const allowed = $derived(isUdpAllowed(here, side))}
            <Button
              isPressed={!allowed}
              onclick={() => {
                controller.act({ type: 'udp', side, allowed: !allowed });
                controller.playToEnd('through');
              }}
            >
              {allowed ? 'Block UDP at' : 'Allow UDP at'}
              {side.toUpperCase()}
            </Button>
          {/each}
        </ButtonRow>
      </div>{/if}
    <StateTable
      isOnSlide={false}
      columns={['Sent', 'Delivered']}
      rows={SIDES.map((side) => [
        `Messages from ${side.toUpperCase()}`,
        `${view.sentCounts[side]}`,
        `${view.deliveredCounts[side]}`,
      ])}
    />
  {/snippet}
  {#snippet legend()}
    <Legend>
      <LegendItem meaning="message through the relay">
        <circle class="dot relay" r="5" />
      </LegendItem>
      <LegendItem meaning={here.config.hasPeerRelay ? 'message through C' : 'direct message'}>
        <circle class="dot direct" r="5" />
      </LegendItem>
      <LegendItem meaning="latest message"><circle class="dot current" r="7" /></LegendItem>
      <LegendItem meaning="dropped probe"><circle class="died" r="3" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.presses {
  margin-block: 4px;
}
.dot {
  stroke: var(--ink);
}
.relay {
  fill: var(--calm);
}
.direct,
.peer-relay {
  fill: var(--fresh);
}
.current {
  fill: var(--active);
  stroke: var(--active-line);
}
.route-label {
  font-size: 13px;
  font-weight: 600;
  fill: var(--ink);
}
.route-label:not(.relay) {
  fill: var(--on-fresh);
}
.died {
  fill: var(--danger);
}
.outage {
  fill: var(--danger);
  opacity: 0.12;
}
.out {
  font-size: 13px;
  font-weight: 700;
}
.now {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
