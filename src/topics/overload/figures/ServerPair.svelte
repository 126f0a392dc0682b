<script lang="ts">
import type { ComponentProps, Snippet } from 'svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { LanesState } from '../engine/lanes.ts';
import type { Trace } from '../engine/trace.ts';
import ChartedServer from './ChartedServer.svelte';
import ChartLegend from './service/ChartLegend.svelte';

/** Servers A and B, one above the other, on one time axis. */
interface Props extends StageParts, Pick<ComponentProps<typeof ChartedServer>, 'units'> {
  state: LanesState;
  /** Title of each server, after its name. */
  titles: readonly string[];
  /** Text at the right end of a chart's title. */
  note?: Snippet<[trace: Trace, now: number]>;
}
const { state, titles, units = { time: 1, rate: 1 }, note, ...parts }: Props = $props();
const getTime = interpolate(() => state.now);
const LANES = [
  { name: 'A', y: 0, height: 170, hasTimeAxis: false },
  { name: 'B', y: 176, height: 184, hasTimeAxis: true },
] as const;
</script>

<Stage height={360} {...parts}>
  {#snippet picture()}
    {#each LANES as lane, i (lane)}
      {const trace = $derived(state.traces[i]!)}
      <ChartedServer
        {...lane}
        {trace}
        now={state.now}
        {units}
        title="Server {lane.name}: {titles[i]}"
      />
      <g transform="translate(0 {lane.y + 88})">{@render note?.(trace, getTime())}</g>
    {/each}
  {/snippet}
  {#snippet legend()}<ChartLegend />{/snippet}
</Stage>
