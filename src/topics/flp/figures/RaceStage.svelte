<script lang="ts">
import { scaleLog } from 'd3-scale';
import { formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import { interpolatePercent } from '#drawing/scale.ts';
import type { StageProps } from '#player/stage.ts';
import {
  getMeasurement,
  type raceEngine,
  SCHEDULERS,
  type SchedulerName,
} from '../engine/race/engine.ts';

/** One lane for each of four schedulers, which runs until the first decision. */
const { frame }: StageProps<typeof raceEngine> = $props();
const current = $derived(frame.state);

const LANE_NAMES: Readonly<Record<SchedulerName, readonly [string, string]>> = {
  oldest: ['Oldest', 'first'],
  random: ['Random', 'order'],
  deadlines: ['Adversary', 'on time'],
  adversary: ['Adversary', 'of the proof'],
};
/** CSS pixels. */
const LANE_HEIGHT = 68;
const BOTTOM = SCHEDULERS.length * LANE_HEIGHT;
/** Logarithmic scale of steps. */
const x = scaleLog([1, 10_000], [0.04, 0.96]).clamp(true).interpolate(interpolatePercent);
const lanes = $derived(
  SCHEDULERS.map((network, i) => ({
    network,
    y: i * LANE_HEIGHT,
    ...getMeasurement(current, network),
  })),
);
</script>

<Stage height={BOTTOM + 20} hasLaneNames>
  {#snippet picture()}
    <text class="small" x="-12" y={BOTTOM + 14} text-anchor="end">steps</text>
    <Axis scale={x} y={BOTTOM - 6} ticks={4} format={formatInteger} gridHeight={BOTTOM - 6} />
    {#each lanes as { network, y, steps, value, wait } (network)}
      <text class="lane" x="-12" y={y + 20} text-anchor="end">{LANE_NAMES[network][0]}</text>
      <text class="kind soft" x="-12" y={y + 37} text-anchor="end">{LANE_NAMES[network][1]}</text>
      <line class="wire" x1={x(1)} x2={x(steps)} y1={y + 22} y2={y + 22} />
      <SharedElement name="runner {network}" x={x(steps)} y={y + 22}>
        {#if value === null}
          <Machine width={32} isHeadOnly gaze={[0.9, 0]} />
        {:else}
          <rect
            class={value === 0 ? 'zero' : 'one'}
            x="-16"
            y="-15"
            width="32"
            height="30"
            rx={value === 0 ? 15 : 4}
          />
          <text class={value === 0 ? 'zero' : 'one'} y="6" text-anchor="middle">{value}</text>
        {/if}
      </SharedElement>
      {#if steps > 0}
        <text class="small lane-result" x={x(1)} y={y + 55}>
          {value === null ? 'no decision' : `${steps} steps`}, longest wait {wait}
        </text>
      {/if}
    {/each}
  {/snippet}
  {#snippet legend()}<Legend
      colours={[
        ['a', 'decided 0'],
        ['b', 'decided 1'],
      ]}
    />{/snippet}
</Stage>

<style>
.kind {
  font-size: 13px;
}
/* Masks the grid lines behind the text. */
.lane-result {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 6;
}
rect.zero {
  fill: var(--a);
}
rect.one {
  fill: var(--b);
}
text:is(.zero, .one) {
  font-size: 18px;
  font-weight: 700;
  fill: var(--paper);
}
</style>
