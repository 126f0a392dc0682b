<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import Cores from './Cores.svelte';
import {
  type coresEngine,
  isOver,
  LOADS,
  MIGRATION_COSTS,
  SHARDS,
  SYNCHRONIZATION,
  WORK,
} from './engine.ts';
import { finish, getEnd } from './model.ts';

const stage = getStage<typeof coresEngine>();
const { frame } = $derived(stage);
const { now, pinned, stealing, steal } = $derived(frame.state);

const describeLoad = (load: string) =>
  load
    .split('-')
    .map((count, shard) => `${SHARDS[shard]} ${count}`)
    .join(', ');
const MENUS = {
  load: ['Tasks at the start', LOADS.map((load) => [load, describeLoad(load)] as const)],
  migration: [
    'Cost of stealing',
    MIGRATION_COSTS.map((cost) => [cost, `${cost} µs per stolen task`] as const),
  ],
} as const;

const pinnedEnd = $derived(getEnd(finish(pinned, now)));
const stealingEnd = $derived(getEnd(finish(stealing, now)));
/** Until another core steals, a queue extends to its full length with overhead. */
const max = $derived(
  Math.max(
    stealingEnd,
    (pinnedEnd * (WORK + SYNCHRONIZATION)) / WORK,
    getEnd(finish({ ...stealing, canSteal: false }, now)),
  ),
);
const scale = $derived(scaleLinear([0, max], [0.14, 0.99]));
const ticks = $derived(Array.from({ length: Math.ceil(max / 20) }, (_, i) => 20 * i));
</script>

<Stage height={366}>
  {#snippet picture()}
    <Cores title="Thread-per-core" runtime={pinned} {now} {scale} y={0} />
    <Cores title="Work stealing" runtime={stealing} {steal} {now} {scale} y={167} />
    <Axis
      scale={toPercentScale(scale)}
      y={326}
      {ticks}
      title="Time (µs). A letter is the task’s shard."
      format={String}
    />
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'add' }, 'Add a task to shard A']]} />
    <ConfigMenus menus={MENUS} />
    <p>
      Assumed: a task needs {WORK} µs. Work stealing adds {SYNCHRONIZATION}&nbsp;µs of
      synchronization to every task, stolen or not.
    </p>
    <CompareBars
      title="Time to finish all tasks"
      isPending={!isOver(frame.state)}
      bars={[
        { name: 'Thread-per-core', value: pinnedEnd },
        { name: 'Work stealing', value: stealingEnd },
      ]}
      format={(time) => `${time} µs`}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'queued'],
        ['active', 'starting or running'],
        ['fresh', 'completed'],
        ['pink', 'synchronization'],
        ['blue', 'cost of stealing'],
      ]}
    >
      <LegendItem meaning="now" width={4}>
        <path d="M0-8V8" stroke="var(--ink)" stroke-width="2" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>
