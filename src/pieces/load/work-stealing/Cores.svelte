<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { FractionScale } from '#drawing/scale.ts';
import { SHARDS } from './engine.ts';
import { getEnd, isFinished, type Runtime, type Steal } from './model.ts';

/** Timeline of each core of one runtime. A core's queue is drawn after its running task. */
interface Props {
  title: string;
  runtime: Runtime;
  steal?: Steal | null;
  now: number;
  scale: FractionScale;
  y: number;
}
const { title, runtime, steal = null, now, scale, y }: Props = $props();
const [plotLeft, plotRight] = $derived(scale.range() as [number, number]);

const [PITCH, HEIGHT] = [34, 28];
/** Share of the picture's width that the word “idle” needs on a phone. */
const IDLE_WIDTH = 0.1;
const getTop = (core: number) => y + 22 + core * PITCH;
const getWidth = (duration: number) => scale(duration) - plotLeft;
const isDone = $derived(isFinished(runtime, now));
const { synchronization, migration } = $derived(runtime.costs);
const getMigration = (home: number, core: number) => (home === core ? 0 : migration);

const cells = $derived([
  ...runtime.started.map((task) => ({
    ...task,
    from: task.start + task.overhead,
    tone: task.end <= now ? ('done' as const) : ('active' as const),
  })),
  ...runtime.queues.flatMap((queue, core) => {
    let end = getEnd(runtime, core);
    return queue.map((task) => {
      const start = end;
      end += synchronization + getMigration(task.home, core) + task.work;
      return { ...task, core, start, from: end - task.work, tone: 'plain' as const };
    });
  }),
]);

describePicture(() => ({
  [`${title}, ${isDone ? `finished after ${getEnd(runtime)}` : `at ${now}`} µs`]: [
    ['Core', 'Tasks completed', 'Running', 'Queued'],
    ...SHARDS.map((_, core) => [
      core + 1,
      ...['done', 'active', 'plain'].map(
        (tone) => cells.filter((cell) => cell.core === core && cell.tone === tone).length,
      ),
    ]),
  ],
}));
</script>

{#snippet overhead(name: string, core: number, start: number, duration: number, fill: string)}
  <rect
    data-shared-id={name}
    x={toPercent(scale(start))}
    y={getTop(core)}
    width={toPercent(getWidth(duration))}
    height={HEIGHT}
    {fill}
  />
{/snippet}

<text class="heading" y={y + 13}>{title}</text>
<text class="heading" x="100%" y={y + 13} text-anchor="end">
  {isDone ? 'finished after' : 'now:'}
  {isDone ? getEnd(runtime) : now} µs
</text>
{#each SHARDS as shard, core (shard)}
  {const idleFrom = $derived(getEnd(runtime, core))}
  {const hasRoom = $derived(getWidth(now - idleFrom) > IDLE_WIDTH)}
  <text class="small" y={getTop(core) + 19}>Core {core + 1}</text>
  <rect
    class="well"
    x={toPercent(plotLeft)}
    y={getTop(core)}
    width={toPercent(plotRight - plotLeft)}
    height={HEIGHT}
    rx="3"
  />
  {#if idleFrom <= now && (hasRoom || !isDone)}
    <text
      class="heading"
      x={toPercent(scale(hasRoom ? idleFrom : now) + 0.015)}
      y={getTop(core) + 19}
    >
      idle
    </text>
  {/if}
{/each}
<rect
  data-shared-id="{title} clock"
  x={toPercent(scale(now))}
  y={getTop(0) - 3}
  width="2"
  height={4 * PITCH}
  fill="var(--ink)"
/>
{#each runtime.canSteal ? cells : [] as { id, home, core, start } (id)}
  {@render overhead(`synchronization ${id}`, core, start, synchronization, 'var(--pink)')}
  {#if getMigration(home, core) > 0}
    {@render overhead(`migration ${id}`, core, start + synchronization, migration, 'var(--blue)')}
  {/if}
{/each}
<g class="tasks">
  {#each cells as { id, home, work, core, from, tone } (id)}
    <DataCell
      name="{title} task {id}"
      left={scale(from)}
      width={getWidth(work)}
      y={getTop(core)}
      height={HEIGHT}
      {tone}
      text={SHARDS[home]!}
    />
  {/each}
</g>
{#if steal}
  {const last = $derived(cells.findLast(({ core }) => core === steal.thief)!)}
  <g data-shared-id="steal">
    <text
      class="heading stolen"
      x={toPercent(scale(last.from + last.work) + 0.01)}
      y={getTop(steal.thief) + 19}
    >
      ← <tspan class="is-wide-only">stolen</tspan> from core {steal.victim + 1}
    </text>
  </g>
{/if}

<style>
.tasks {
  --stage-label: var(--stage-small);
}
.stolen {
  fill: var(--accent);
}
</style>
