<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type calvinEngine, getName, hasDeadlock } from './engine.ts';
import ReplicaRows from './ReplicaRows.svelte';
import { hasCommitted, LOG, ROWS, TRANSACTIONS } from './replica.ts';

/** The input log, above the locks and rows of two replicas. */
const stage = getStage<typeof calvinEngine>();
const { frame } = $derived(stage);
const { action, state: now } = $derived(frame);

const REPLICAS = [0, 1];
const ACTIONS = REPLICAS.flatMap((replica) =>
  TRANSACTIONS.map(
    (transaction) =>
      [
        { type: 'step', replica, transaction },
        `Replica\u00a0${replica + 1}: step\u00a0${getName(transaction)}`,
      ] as const,
  ),
);

const MENUS = {
  locking: [
    'Grant locks',
    [
      ['two-phase', 'to the first that asks'],
      ['ordered', 'in log order (Calvin)'],
    ],
  ],
  timing: [
    'Replica 2',
    [
      ['reverse', 'tries to start T3 first'],
      ['turns', 'starts all three at once'],
    ],
  ],
} as const;

describePicture(() => ({
  'Input log': LOG.map(
    (rows, transaction) =>
      `${getName(transaction)} locks ${rows.map((row) => ROWS[row]).join(', then ')}`,
  ),
}));
</script>

<Stage height={318} panelWidth={330} isPanelBrief>
  {#snippet picture()}
    <text class="lane" y="18">Input</text>
    <text class="lane" y="36">log</text>
    {#each LOG as rows, transaction (transaction)}
      <DataCell
        name="log {transaction}"
        left={0.145 + transaction * 0.287}
        width={0.276}
        y={1}
        height={40}
        tone={action?.transaction === transaction &&
        !hasCommitted(now.replicas[action.replica]!, transaction)
          ? 'active'
          : 'plain'}
        heading="locks {rows.map((row) => ROWS[row]).join(', then ')}"
        text={getName(transaction)}
      />
    {/each}
    {#each REPLICAS as replica (replica)}
      <ReplicaRows
        {now}
        {replica}
        top={46 + replica * 139}
        active={action?.replica === replica ? action.transaction : undefined}
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['fresh', 'committed'],
        ['danger', hasDeadlock(now) ? 'deadlocked' : 'replicas differ'],
      ]}
    />
  {/snippet}
</Stage>
