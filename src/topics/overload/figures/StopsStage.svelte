<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { countCohorts, countRecentAnswers } from '../engine/measure.ts';
import { formatSeconds } from '../engine/presets.ts';
import { MAX_STOP_MS, type StopsConfig, type stopsEngine, TRY_COUNTS } from '../scenarios/stop.ts';
import CohortColumns from './CohortColumns.svelte';
import ServerLane from './ServerLane.svelte';
import TryLegend from './TryLegend.svelte';

const { frame, scenario, controller }: StageProps<typeof stopsEngine> = $props();
const { traces, config, now: frameTime } = $derived(frame.state);
/** Steps shorter than this move single tiles; longer ones run the clock. */
const MIN_SWEEP_MS = 80;
const getTime = interpolate(() => frameTime, MIN_SWEEP_MS);
const now = $derived(getTime());
const LANE_HEIGHT_PX = 152;
/** Lengths of the stops, which differ from the run's during a drag. */
let stops: readonly number[] = $derived(config.stops);

async function rerun(change: Partial<StopsConfig>) {
  await controller?.open(withCustomConfig(scenario, { ...config, ...change }));
  controller?.playToEnd('through');
}
</script>

<Stage height={2 * LANE_HEIGHT_PX - 16} hasLaneNames settings={controller && tryCount}>
  {#snippet picture()}
    {#each traces as trace, lane (lane)}
      {@const y = lane * LANE_HEIGHT_PX}
      <text class="heading" y={y + 17}>Stops for {formatSeconds(stops[lane]!)}</text>
      <text class:wide={controller} x="100%" y={y + 17} text-anchor="end">
        {countRecentAnswers(trace, now)} answers<tspan class="wide">{' '}in the last second</tspan>
      </text>
      <ServerLane {trace} {now} name="lane {lane}" {y} />
      <CohortColumns
        cohorts={countCohorts(trace, 1000, now)}
        count={trace.settings.until / 1000}
        overdueCount={Math.floor(now / 1000 - 0.999)}
        y={y + 80}
        height={34}
      />
      <text class="small" y={y + 130}>who was answered, second by second</text>
    {/each}
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      {#each ['upper', 'lower'] as name, lane (lane)}
        <input
          type="range"
          aria-label="Length of the {name} stop"
          aria-valuetext={formatSeconds(stops[lane]!)}
          min="100"
          max={MAX_STOP_MS}
          step="100"
          value={config.stops[lane]}
          style:top="{lane * LANE_HEIGHT_PX - 10}px"
          oninput={({ currentTarget }) => (stops = stops.with(lane, currentTarget.valueAsNumber))}
          onchange={() => rerun({ stops: stops as StopsConfig['stops'] })}
        />
      {/each}
    {/if}
  {/snippet}
  {#snippet legend()}<TryLegend hasCohorts />{/snippet}
</Stage>

{#snippet tryCount()}
  <Switch
    label="Tries for each caller"
    options={TRY_COUNTS.map((tries) => [tries, String(tries)] as const)}
    value={config.tries}
    onchange={(tries) => rerun({ tries })}
  />
{/snippet}

<style>
.heading {
  font-weight: 700;
}
input {
  position: absolute;
  left: 116px;
  width: min(200px, 100% - 116px);
  height: 44px;
  margin: 0;
  accent-color: var(--accent);
}
@container (max-width: 659px) {
  .wide {
    display: none;
  }
}
</style>
