<script lang="ts">
import { formatCount, formatInteger } from '#core/format.ts';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import { getContents, getPolicyAt, isStalled } from '../engine/measure.ts';
import { isLifo } from '../engine/overload-signal.ts';
import type { Attempt, Trace } from '../engine/trace.ts';
import AttemptTile from './AttemptTile.svelte';

/** Card of 76 px with a server's queue and, to its right, its workers. The next attempt is nearest. */
interface Props {
  trace: Trace;
  /** Simulated time, in milliseconds. */
  now: number;
  title: string;
  /** Prefix of the tiles' shared IDs. */
  name?: string;
  y?: number;
  /** Index of a request whose tiles are highlighted. */
  followed?: number;
  /** Whether the lane draws its own background. */
  hasCard?: boolean;
}
const { trace, now, title, name = 'attempt', y = 0, followed, hasCard = true }: Props = $props();

const MAX_SHOWN_WORKERS = 4;
const WORKER = { width: 24, pitch: 27, y: 47, tileY: 57 };
const QUEUE = { pitch: 26, y: 38 };
/** Number of tiles that the queue shows in each layout, from the narrowest. */
const CAPACITIES = [4, 7, 15, 27];

const { workers } = $derived(getPolicyAt(trace, now));
const shownWorkers = $derived(Math.min(workers, MAX_SHOWN_WORKERS));
const contents = $derived(getContents(trace, now));
const isNewestFirst = $derived(isLifo(trace, now));
const queued = $derived(isNewestFirst ? contents.queued.toReversed() : contents.queued);
const isDown = $derived(isStalled(trace, now));
/** Horizontal positions are relative to the right edge. */
const getWorkerX = (worker: number): number => -20 - (shownWorkers - 1 - worker) * WORKER.pitch;
const getQueueX = (position: number): number => getWorkerX(0) - 34 - position * QUEUE.pitch;
const getLayout = (position: number): number => CAPACITIES.findIndex((each) => position < each);
/** Tiles with their positions, and the narrowest layout that shows them. */
const tiles = $derived([
  ...contents.running
    .filter(({ worker }) => worker < shownWorkers)
    .map((attempt) => ({ attempt, x: getWorkerX(attempt.worker), y: WORKER.tileY, layout: 0 })),
  ...queued
    .slice(0, CAPACITIES.at(-1))
    .map((attempt, i) => ({ attempt, x: getQueueX(i), y: QUEUE.y, layout: getLayout(i) })),
]);
const getId = ({ request, number }: Attempt): string => `${name} ${request.index}.${number}`;

describePicture(() => ({
  [title]: `${isDown ? 'stalled' : `${contents.running.length} of ${formatCount(workers, 'worker')} busy`}, ${formatInteger(queued.length)} queued, of which ${queued.filter(({ abandonedAt }) => abandonedAt <= now).length} have timed out`,
}));
</script>

<g transform="translate(0 {y})">
  {#if hasCard}<rect class="card" width="100%" height="76" rx="4" />{/if}
  <text class="title" x="10" y="18">{title}</text>
  <svg x="100%" overflow="visible">
    <text class={['small', { down: isDown }]} x="-8" y="18" text-anchor="end">
      {isDown ? 'stalled' : formatCount(workers, 'worker')}
    </text>
    <text class="small" x={getQueueX(0) + 11} y="68" text-anchor="end">
      {formatInteger(queued.length)} queued, {isNewestFirst ? 'newest' : 'oldest'} first →
    </text>
    {#each { length: shownWorkers }, worker (worker)}
      <g transform="translate({getWorkerX(worker)} {WORKER.y})">
        <Machine width={WORKER.width} gaze={[-0.8, 0]} isSilent={isDown} />
      </g>
    {/each}
    {#each { length: CAPACITIES.at(-1)! }, i (i)}
      <circle class="slot from-{getLayout(i)}" cx={getQueueX(i)} cy={QUEUE.y} r="2" />
    {/each}
    {#each tiles as { attempt, x, y: top, layout } (attempt)}
      {const isRunning = $derived(attempt.startedAt <= now)}
      <g class="from-{layout}">
        <SharedElement name={getId(attempt)} {x} y={top}>
          <AttemptTile
            isRetry={attempt.number > 0}
            size={isRunning ? 14 : 20}
            isAbandoned={attempt.abandonedAt <= now}
            {isRunning}
            isFollowed={attempt.request.index === followed}
          />
        </SharedElement>
      </g>
    {/each}
    {#each CAPACITIES as capacity, layout (layout)}
      {#if queued.length > capacity}
        <text
          class="title from-{layout} until-{layout}"
          x={getQueueX(capacity) + 10}
          y={QUEUE.y + 5}
          text-anchor="end"
        >
          +{formatInteger(queued.length - capacity)}
        </text>
      {/if}
    {/each}
  </svg>
</g>

<style>
.card {
  fill: var(--card);
}
.title {
  font-size: 14px;
  font-weight: 700;
}
.slot {
  fill: var(--rule);
}
svg text.small.down {
  fill: var(--danger-ink);
  font-weight: 700;
}
@container (width < 350px) {
  .from-1 {
    display: none;
  }
}
@container (width >= 350px) {
  .until-0 {
    display: none;
  }
}
@container (width < 590px) {
  .from-2 {
    display: none;
  }
}
@container (width >= 590px) {
  .until-1 {
    display: none;
  }
}
@container (width < 900px) {
  .from-3 {
    display: none;
  }
}
@container (width >= 900px) {
  .until-2 {
    display: none;
  }
}
</style>
