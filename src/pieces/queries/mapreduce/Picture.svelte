<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import ConfigMenus from '../../kit/ConfigMenus.svelte';
import Moves from '../../kit/Moves.svelte';
import StateTable from '../../kit/StateTable.svelte';
import type { mapReduceEngine } from './engine.ts';
import { isMap, WORKERS } from './job.ts';
import Lanes from './Lanes.svelte';
import { type Job, measureJob } from './model.ts';
import Tasks from './Tasks.svelte';

/** The schedule at the top, and the state and output of each task below it. */
const stage = getStage<typeof mapReduceEngine>();
const { frame, previous, frames } = $derived(stage);

const ACTIONS = WORKERS.map(
  (name, worker) => [{ type: 'crash', worker }, `Crash ${name}`] as const,
);
const MENUS = {
  fault: [
    'Fault',
    [
      ['none', 'none'],
      ['crash', 'D crashes at 5 s'],
      ['two-crashes', 'D, then C crashes'],
      ['straggler', 'D is 4 times slower'],
    ],
  ],
  hasBackups: [
    'Backup tasks',
    [
      [false, 'off'],
      [true, 'on'],
    ],
  ],
} as const;
const NORMAL_SECONDS = measureJob('none');

const countLost = ({ attempts }: Job, isMapTask: boolean): string =>
  String(
    attempts.filter(({ task, status }) => isMap(task) === isMapTask && status === 'lost').length,
  );

const listResults = (job: Job) =>
  [
    ['Completed map tasks lost', countLost(job, true)],
    ['Completed reduce tasks lost', countLost(job, false)],
    ['Time so far', `${job.now} s`],
    ['Whole job without a fault', `${NORMAL_SECONDS} s`],
  ] as const;

const seconds = $derived(frames.at(-1)!.state.now);
</script>

<Stage height={342} panelWidth={290}>
  {#snippet picture()}
    <Lanes job={frame.state} {seconds} />
    <line x2="100%" y1="176" y2="176" stroke="var(--edge)" />
    <g transform="translate(0 184)"><Tasks job={frame.state} /></g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listResults(frame.state)} previous={listResults(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'running'],
        ['calm', 'map done'],
        ['fresh', 'reduce done'],
        ['danger', 'lost'],
      ]}
    />
  {/snippet}
</Stage>
