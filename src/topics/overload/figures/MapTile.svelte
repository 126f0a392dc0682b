<script lang="ts">
import Stage from '#drawing/Stage.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import { MAP_POLICIES } from '../engine/map.ts';
import { countCohorts } from '../engine/measure.ts';
import { formatSeconds } from '../engine/presets.ts';
import { MAP_VIEWS, mapScenario, type tileEngine } from '../scenarios/map.ts';
import CohortColumns from './CohortColumns.svelte';
import ServerLane from './ServerLane.svelte';
import TryLegend from './TryLegend.svelte';

const { frame, controller, height }: StageProps<typeof tileEngine> & { height: number } = $props();
const { traces, config, now: frameTime } = $derived(frame.state);
const trace = $derived(traces[0]!);
/** Steps shorter than this move single tiles; longer ones run the clock. */
const MIN_SWEEP_MS = 80;
const getTime = interpolate(() => frameTime, MIN_SWEEP_MS);
const now = $derived(getTime());
const mapFrame = $derived(MAP_VIEWS.findIndex(({ policy }) => policy === config.policy));
</script>

<Stage {height} hasLaneNames>
  {#snippet picture()}
    <text class="strong" y="82">
      Stops for {formatSeconds(config.stop)} at {config.load} % load
    </text>
    <ServerLane {trace} {now} name="try" y={66} />
    <text class="soft" y="160">{MAP_POLICIES[config.policy].label}</text>
    <text class="small mono" x="100%" y="160" text-anchor="end">{formatSeconds(now)}</text>
    <CohortColumns
      cohorts={countCohorts(trace, 1000, now)}
      count={trace.settings.until / 1000}
      overdueCount={Math.floor(now / 1000 - 0.999)}
      y={206}
      height={90}
    />
    <text class="small" y="316">who was answered, second by second</text>
  {/snippet}
  {#snippet overlay()}
    {#if controller}
      <button
        type="button"
        class="button"
        onclick={() => controller.open(mapScenario, [], mapFrame)}
      >
        Back to the map
      </button>
    {/if}
  {/snippet}
  {#snippet legend()}<TryLegend hasCohorts />{/snippet}
</Stage>

<style>
button {
  position: absolute;
  top: 0;
  right: 0;
}
</style>
