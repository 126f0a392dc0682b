<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import { getContents, getPolicyAt } from '../engine/measure.ts';
import type { Attempt, Trace } from '../engine/trace.ts';
import TryTile from './TryTile.svelte';

/**
 * Server with its workers, and its queue in a groove, the next try nearest. It is 130 px high, and
 * needs a stage with lane names, in whose margin the machine stands.
 */
interface Props {
  trace: Trace;
  /** Simulated time, in milliseconds. */
  now: number;
  /** Prefix of the tiles' shared IDs. */
  name: string;
  y: number;
  /** Index of a request whose tiles are highlighted. */
  followed?: number;
}
const { trace, now, name, y, followed }: Props = $props();

const MACHINE = { x: -46, y: 65, width: 68, workersY: 95, workersSize: 58 };
const GROOVE = { y: 28, height: 42 };
const PITCH_PX = 30;
/** Number of tiles that the groove holds in each layout, from the narrowest. */
const CAPACITIES = [5, 7, 12, 22];

const { workers, order } = $derived(getPolicyAt(trace, now));
const contents = $derived(getContents(trace, now));
const queued = $derived(order === 'lifo' ? contents.queued.toReversed() : contents.queued);
const isStopped = $derived(
  trace.settings.disturbances?.some(
    ({ kind, at, duration }) => kind === 'stop' && at <= now && now < at + duration,
  ) ?? false,
);
const columns = $derived(Math.ceil(Math.sqrt(workers)));
const pitch = $derived(Math.min(PITCH_PX, MACHINE.workersSize / columns));
const getWorkerPosition = (worker: number) => ({
  x: MACHINE.x + ((worker % columns) - (columns - 1) / 2) * pitch,
  y:
    MACHINE.workersY +
    (Math.floor(worker / columns) - (Math.ceil(workers / columns) - 1) / 2) * pitch,
});
/** Tiles with their positions, and the narrowest layout that shows them. */
const tiles = $derived([
  ...contents.running.map((attempt) => ({
    attempt,
    ...getWorkerPosition(attempt.worker),
    layout: 0,
  })),
  ...queued.slice(0, CAPACITIES.at(-1)).map((attempt, i) => ({
    attempt,
    x: 20 + i * PITCH_PX,
    y: GROOVE.y + GROOVE.height / 2 - 1,
    layout: CAPACITIES.findIndex((capacity) => i < capacity),
  })),
]);
const getId = ({ request, number }: Attempt): string => `${name} ${request.index}.${number}`;
</script>

<g transform="translate(0 {y})">
  <g transform="translate({MACHINE.x} {MACHINE.y})">
    <Machine width={MACHINE.width} gaze={[0.8, 0]} isSilent={isStopped} />
  </g>
  {#each { length: workers }, worker (worker)}
    {@const { x, y: top } = getWorkerPosition(worker)}
    <rect
      class="worker"
      x={x - pitch * 0.38}
      y={top - pitch * 0.38}
      width={pitch * 0.76}
      height={pitch * 0.76}
      rx="2"
    />
  {/each}
  <rect class="well" y={GROOVE.y} width="100%" height={GROOVE.height} rx="5" />
  {#if queued.length === 0}<text class="soft" x="12" y={GROOVE.y + 26}>the line</text>{/if}
  {#each tiles as { attempt, x, y: top, layout } (attempt)}
    {@const isRunning = attempt.startedAt <= now}
    <g class="from-{layout}">
      <SharedElement name={getId(attempt)} {x} y={top}>
        <TryTile
          number={isRunning && workers > 4 ? undefined : attempt.number + 1}
          size={(isRunning ? pitch : PITCH_PX) * 0.87}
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
        class="more from-{layout} until-{layout}"
        x={10 + capacity * PITCH_PX}
        y={GROOVE.y + 26}
      >
        +{formatInteger(queued.length - capacity)}
      </text>
    {/if}
  {/each}
</g>

<style>
.worker {
  fill: none;
  stroke: var(--eye);
  stroke-opacity: 0.35;
}
.more {
  font-weight: 700;
}
@container (width < 340px) {
  .from-1 {
    display: none;
  }
}
@container (width >= 340px) {
  .until-0 {
    display: none;
  }
}
@container (width < 560px) {
  .from-2 {
    display: none;
  }
}
@container (width >= 560px) {
  .until-1 {
    display: none;
  }
}
@container (width < 860px) {
  .from-3 {
    display: none;
  }
}
@container (width >= 860px) {
  .until-2 {
    display: none;
  }
}
</style>
