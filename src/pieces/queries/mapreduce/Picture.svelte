<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { mapReduceEngine } from './engine.ts';
import { isMap, WORKERS } from './job.ts';
import Lanes from './Lanes.svelte';
import { type Job } from './model.ts';
import Tasks from './Tasks.svelte';

/** The schedule at the top, and the state and output of each task below it. */
const stage = getStage<typeof mapReduceEngine>();
const { frame, previous, frames } = $derived(stage);

const ACTIONS = WORKERS.map(
  (name, worker) => [{ type: 'crash', worker }, `Crash ${name}`] as const,
);

const countLost = ({ attempts }: Job, isMapTask: boolean): string =>
  String(
    attempts.filter(({ task, status }) => isMap(task) === isMapTask && status === 'lost').length,
  );

const listResults = (job: Job) =>
  [
    ['Completed map tasks lost', countLost(job, true)],
    ['Completed reduce tasks lost', countLost(job, false)],
    ['Time so far', `${job.now} s`],
  ] as const;

const seconds = $derived(frames.at(-1)!.state.now);
</script>

<Stage height={342} panelWidth={290}>
  {#snippet picture()}
    <Lanes job={frame.state} {seconds} />
    <g transform="translate(0 160)"><Tasks job={frame.state} /></g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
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
    >
      <LegendItem meaning="shuffle">
        <path d="M-7-6 7 6" stroke="var(--accent)" stroke-width="1.5" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>
