<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import SketchButtons from '../../kit/SketchButtons.svelte';
import { type LogState, listExecuted, type logEngine, MILESTONES } from './engine.ts';
import { layOutReplicas, listTargets } from './layout.ts';
import { getBalances, getName, LOCK_QUEUES, LOG, ROW_NAMES } from './model.ts';

/** The log and its lock queues, and what each replica does to its rows over time. */
const stage = getStage<typeof logEngine>();
const { frame } = $derived(stage);

const listRows = (run: LogState): [string, ...string[]][] =>
  [0, 1].map((replica) => [
    `Replica ${replica + 1}`,
    ...getBalances(listExecuted(run, replica)).map(String),
  ]);
const formatOrder = (replica: number): string =>
  listExecuted(frame.state, replica)
    .map(({ transaction }) => getName(transaction))
    .join(', ');

describePicture(() => ({
  Transactions: LOG.map(({ text }, transaction) => `${getName(transaction)}: ${text}`),
  'Lock queues':
    frame.state.config.isOrdered &&
    frame.state.progress >= MILESTONES.queued &&
    LOCK_QUEUES.map((queue, row) => `${ROW_NAMES[row]}: ${queue.map(getName).join(', then ')}`),
  'Started on replica 1': formatOrder(0),
  'Started on replica 2': formatOrder(1),
}));
</script>

<Stage height={384} narrowHeight={488}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutReplicas(frame.state, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
  {#snippet overlay()}
    <SketchButtons listTargets={(layout) => listTargets(frame.state, layout)} />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus
      menus={{
        isOrdered: [
          'Grant locks',
          [
            [true, 'in log order'],
            [false, 'to the first to ask'],
          ],
        ],
      }}
    />
    <PictureHint isHidden={frame.state.progress <= MILESTONES.queued}>
      Press a transaction on a replica to slow it down.
    </PictureHint>
    <StateTable
      columns={ROW_NAMES}
      rows={listRows(frame.state)}
      previous={listRows(stage.previous.state)}
    />
    <p style:visibility={frame.state.progress === MILESTONES.end ? undefined : 'hidden'}>
      <strong>Why the order matters for B</strong><br />T2, then T3: 110 − 50 = 60<br />T3, then T2:
      50 + 10% = 55
    </p>
  {/snippet}
  {#snippet legend()}
    <Legend>
      <SketchKey paint="data" meaning="balance" />
      <SketchKey paint="done" meaning="equal" />
      <SketchKey paint="failed" meaning="different" />
      <LegendItem meaning="waits">
        <path d="M-7-7H7V7H-7z" fill="none" stroke-dasharray="3 2" style:stroke="var(--ink)" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
