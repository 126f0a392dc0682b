<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import PictureHint from '../../kit/PictureHint.svelte';
import { drawButtons, drawReplicas } from './draw.ts';
import { type LogState, listExecuted, type logEngine, MILESTONES } from './engine.ts';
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

<SketchStage
  draw={(canvas) => [drawReplicas(canvas, frame.state), drawButtons(canvas, frame.state)]}
  height={384}
  narrowHeight={488}
  keys={[
    { paint: 'data', meaning: 'balance' },
    { paint: 'done', meaning: 'equal' },
    { paint: 'failed', meaning: 'different' },
    { paint: 'plain', isDashed: true, meaning: 'waits' },
  ]}
>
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
</SketchStage>

<style>
p {
  margin: 4px 0;
  color: var(--soft);
}
</style>
