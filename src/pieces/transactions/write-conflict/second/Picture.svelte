<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import TileButtons from '#drawing/TileButtons.svelte';
import TileGrid from '#drawing/TileGrid.svelte';
import type { TileChoices } from '#drawing/tile-grid.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type conflictEngine, findSchedule, getName, getVerdict, WORKLOADS } from './engine.ts';
import { getOperation, judge, SCHEDULES } from './history.ts';

/** A timeline for each transaction, the two documents, and the outcomes of all schedules. */
const stage = getStage<typeof conflictEngine>();
const { frame, controller } = $derived(stage);
const { config, steps, documents, transactions } = $derived(frame.state);
const programs = $derived(WORKLOADS[config.workload]);
const selected = $derived(findSchedule(frame.state));
const verdict = $derived(getVerdict(frame.state));
const verdicts = $derived(SCHEDULES.map((schedule) => judge(programs, schedule)));

const LEFT = 0.075;
const PITCH = (1 - LEFT) / 6;
const VERDICTS = {
  commits: { name: 'No overlap', text: 'Both commit, because they did not overlap.' },
  skew: { name: 'Write skew', text: 'Write skew: both commit on outdated reads.' },
  needless: { name: 'Needless abort', text: 'Needless abort: both could have committed.' },
  needed: { name: 'Needed abort', text: 'Needed abort: it prevents a lost update.' },
};
const ACTIONS = [0, 1].map(
  (transaction) => [{ type: 'step', transaction }, `Step ${getName(transaction)}`] as const,
);

const cells = $derived(
  SCHEDULES[selected]!.map((transaction, time, schedule) => {
    const index = schedule.slice(0, time).filter((each) => each === transaction).length;
    const operation = getOperation(programs[transaction]!, index);
    const step = steps[time];
    const box = {
      name: `${transaction} ${index}`,
      left: LEFT + time * PITCH,
      y: 18 + transaction * 46,
    };
    const cell = { ...box, heading: operation.kind };
    if (!step)
      return { ...cell, tone: 'empty', text: 'key' in operation ? operation.key : '…' } as const;
    if (step.outcome !== 'done') {
      const heading = 'key' in operation ? `${operation.kind} ${operation.key}` : operation.kind;
      return step.outcome === 'skipped'
        ? ({ ...box, heading, tone: 'plain', text: 'skip' } as const)
        : ({ ...box, heading, tone: 'lost', text: 'abort' } as const);
    }
    if (operation.kind === 'commit')
      return { ...cell, tone: verdict === 'skew' ? 'lost' : 'done', text: 'done' } as const;
    const text = `${operation.key} = ${step.value ?? transaction + 1}`;
    return { ...cell, tone: time === steps.length - 1 ? 'active' : 'data', text } as const;
  }),
);

const choices: TileChoices = $derived({
  y: 205,
  columns: 5,
  tiles: SCHEDULES.map((schedule, index) => {
    const [order, outcome] = [schedule.map((each) => each + 1).join(''), verdicts[index]!];
    return {
      text: outcome === 'commits' ? `✓${order}` : order,
      label: `Schedule ${order}: ${VERDICTS[outcome].name}`,
      tone: outcome === 'commits' ? 'good' : outcome === 'skew' ? 'bad' : 'neutral',
      isFilled: outcome === 'commits' || outcome === 'skew',
      isSelected: index === selected,
    };
  }),
});
/** Outcome of the schedules in which the transactions overlap, which is the same for all of them. */
const overlapVerdict = $derived(verdicts.find((each) => each !== 'commits')!);
const rows = $derived(
  Object.entries(VERDICTS).map(
    ([key, { name }]) => [name, `${verdicts.filter((each) => each === key).length} of 20`] as const,
  ),
);

const MENUS = {
  workload: [
    'Each transaction',
    [
      ['overwrite', 'overwrites x and y'],
      ['update', 'reads x, then writes x'],
      ['skew', 'reads one, writes the other'],
    ],
  ],
} as const;

describePicture(() => ({
  Result: verdict && VERDICTS[verdict].text,
  'Steps, in order': cells.map(
    ({ heading, text, tone }, time) =>
      `${getName(SCHEDULES[selected]![time]!)} ${heading}${tone === 'empty' ? ', not run yet' : `: ${text}`}`,
  ),
}));
</script>

<Stage height={322} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <g class="timelines">
      <text class="small" x={toPercent(LEFT)} y="13">Time →</text>
      {#each transactions as _, transaction (transaction)}
        <line
          class="rule"
          x1={toPercent(LEFT)}
          x2="100%"
          y1={39 + transaction * 46}
          y2={39 + transaction * 46}
        />
        <text class="lane" y={44 + transaction * 46}>{getName(transaction)}</text>
      {/each}
      {#each cells as cell (cell.name)}
        <rect
          class="backing"
          x={toPercent(cell.left)}
          y={cell.y}
          width={toPercent(PITCH - 0.008)}
          height="42"
          rx="4"
        />
      {/each}
      {#each cells as cell (cell.name)}<DataCell
          {...cell}
          width={PITCH - 0.008}
          height={42}
        />{/each}
      {#each ['x', 'y'] as const as key, index (key)}
        {const writer = $derived(
          transactions.findIndex(({ status, writes }) => status === 'open' && writes.includes(key)),
        )}
        <DataCell
          title
          name="document {key}"
          left={0.002 + index * 0.504}
          width={0.492}
          y={114}
          height={42}
          tone={writer < 0 ? 'plain' : 'data'}
          heading="Document {key} = {documents[key]}"
          text={writer < 0
            ? 'no uncommitted write'
            : `uncommitted: ${key} = ${writer + 1} (${getName(writer)})`}
        />
      {/each}
    </g>
    <text class={verdict ? 'lane' : 'small'} x="50%" y="176" text-anchor="middle">
      {verdict
        ? VERDICTS[verdict].text
        : 'A transaction sees the data as it was at its first step.'}
    </text>
    <text class="small" y="198">All orders of steps (1: a step of T1, 2: a step of T2)</text>
    <TileGrid {choices} />
  {/snippet}
  {#snippet overlay()}
    <TileButtons
      {choices}
      onselect={(schedule) =>
        controller?.configure?.({ ...config, schedule }, { pace: 'through', startsNewRun: true })}
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <div class="counts"><StateTable {rows} /></div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'safe commit'],
        ...(overlapVerdict === 'skew'
          ? ([['danger', 'write skew: a wrong result']] as const)
          : ([
              ['danger', 'aborted write'],
              ['card', `order with a ${overlapVerdict} abort`],
            ] as const)),
        ['accent', 'order shown'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.backing {
  fill: var(--board);
}
@media (width < 900px) {
  .counts {
    display: none;
  }
}
@container (max-width: 559px) {
  .timelines {
    --stage-label: 13px;
  }
}
</style>
