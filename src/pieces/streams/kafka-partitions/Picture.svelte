<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LogStrip from '#drawing/LogStrip.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  formatConsumer,
  getOwners,
  type groupEngine,
  KEYS,
  LOG_CAPACITY,
  MAX_PARTITIONS,
} from './engine.ts';
import Producer from './Producer.svelte';
import { describeOrder, findMovedKey, getLogCells, getProcessedCells } from './view.ts';

/** One row per partition, between the producer and its consumer. Below are the processed messages. */
const stage = getStage<typeof groupEngine>();
const { frame, previous, frames } = $derived(stage);
const { partitions, consumers } = $derived(frame.state);
const owners = $derived(getOwners(frame.state));

const order = $derived(describeOrder(frame.state));
/** Commits matter only to a run in which a consumer commits explicitly or crashes. */
const showsCommits = $derived(
  frames.some(({ action }) => action?.type === 'commit' || action?.type === 'crash'),
);

const X = { producerEnd: 0.27, card: 0.31, log: 0.4, logEnd: 0.82, cardEnd: 0.84, consumer: 0.935 };
const [TOP, PITCH] = [20, 59];
const getTop = (partition: number) => TOP + partition * PITCH;
const getConsumerY = (i: number) =>
  TOP + ((i + 0.5) * MAX_PARTITIONS * PITCH) / consumers.length - 14;

const STATUS_WITHOUT_WORK = { running: 'idle', crashed: 'crashed', removed: 'gone' };
const PRODUCE = KEYS.map((name, key) => [{ type: 'produce', key }, name] as const);
const PROCESS = Array.from(
  { length: MAX_PARTITIONS },
  (_, partition) => [{ type: 'process', partition }, `P${partition}`] as const,
);
const FAULT_BY_STATUS = {
  running: [{ type: 'crash', consumer: 0 }, 'Crash C1'],
  crashed: [{ type: 'timeout' }, 'Time out C1'],
  removed: [{ type: 'join', consumer: 0 }, 'Restart C1'],
} as const;
const others = $derived([
  [{ type: 'commit' }, 'Commit'],
  [{ type: 'addPartition' }, 'Add partition'],
  FAULT_BY_STATUS[consumers[0]!],
] as const);
const MENUS = {
  consumers: ['Group size', ([2, 3, 4] as const).map((n) => [n, `${n} consumers`] as const)],
} as const;

const activeKey = $derived(
  frame.action?.type === 'produce' ? KEYS[frame.action.key] : findMovedKey(frame.state),
);

describePicture(() => ({
  Order: order.text,
  Consumers: consumers.map((status, i) => {
    const owned = owners.flatMap((owner, partition) => (owner === i ? [`P${partition}`] : []));
    return `${formatConsumer(i)}: ${status}, owns ${owned.join(' and ') || 'no partition'}`;
  }),
}));
</script>

<Stage height={310} panelWidth={350}>
  {#snippet picture()}
    <g class="heading">
      <text x={toPercent(X.card)} y="13">
        Partitions<tspan class="small is-wide-only">{' '}oldest message first</tspan>
      </text>
      <text x="100%" y="13" text-anchor="end">Consumers</text>
    </g>
    {#each { length: MAX_PARTITIONS }, i (i)}
      {const partition = $derived(partitions[i])}
      {const top = $derived(getTop(i))}
      <rect
        class={['card', { absent: !partition }]}
        x={toPercent(X.card)}
        y={top}
        width={toPercent(X.cardEnd - X.card)}
        height={PITCH - 3}
        rx="4"
      />
      {#if partition}
        {const owner = $derived(owners[i]!)}
        <text class="lane" x={toPercent((X.card + X.log) / 2)} y={top + 28} text-anchor="middle">
          P{i}
        </text>
        <LogStrip
          title="Partition P{i}"
          name="P{i}"
          left={X.log}
          width={X.logEnd - X.log}
          y={top + (showsCommits ? 16 : 6)}
          height={showsCommits ? 23 : 31}
          capacity={LOG_CAPACITY}
          cells={getLogCells(frame.state, previous.state, i)}
          pointers={[
            ...(showsCommits
              ? [{ name: 'last commit', side: 'above', at: partition.committed } as const]
              : []),
            { name: 'next to read', side: 'below', at: partition.position },
          ]}
        />
        <line
          class={['owner', { halted: consumers[owner] === 'crashed' }]}
          x1={toPercent(X.cardEnd)}
          y1={top + 29}
          x2={toPercent(X.consumer)}
          y2={getConsumerY(owner)}
        />
      {:else}
        <text
          class="small"
          x={toPercent((X.card + X.cardEnd) / 2)}
          y={top + 34}
          text-anchor="middle"
        >
          P{i} does not exist yet
        </text>
      {/if}
    {/each}
    <Producer
      width={X.producerEnd}
      partitionCount={partitions.length}
      {activeKey}
      target={{ x: X.card, getY: (partition) => getTop(partition) + 29 }}
    />
    {#each consumers as status, i (i)}
      <SharedElement name="consumer {i}" x={toPercent(X.consumer)} y={getConsumerY(i)}>
        <Machine width={26} isHeadOnly isSilent={status !== 'running'} />
        <text class="lane" y="30" text-anchor="middle">{formatConsumer(i)}</text>
        {#if status !== 'running' || !owners.includes(i)}
          <text class="small" y="44" text-anchor="middle">
            {STATUS_WITHOUT_WORK[status]}
          </text>
        {/if}
      </SharedElement>
    {/each}

    <g class="heading"><text y="274">Processed</text></g>
    <text class="small" y="289">in this order</text>
    <LogStrip
      title="Messages processed, in order"
      name="processed"
      left={X.card}
      width={1 - X.card}
      y={260}
      capacity={Math.max(5, frame.state.processed.length)}
      cells={getProcessedCells(frame.state, previous.state)}
    />
    <text class={['order', { wrong: order.isWrong }]} x="100%" y="306" text-anchor="end">
      {order.text}
    </text>
  {/snippet}
  {#snippet panel()}
    <div class="by-hand" role="group" aria-label="Send a message with key">
      <span aria-hidden="true">Send a message with key</span>
      <Moves actions={PRODUCE} columns={6} />
    </div>
    <div class="by-hand" role="group" aria-label="Process a message from partition">
      <span aria-hidden="true">Process a message from partition</span>
      <Moves actions={PROCESS} columns={4} />
    </div>
    <Moves actions={others} />
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'unread'],
        ['fresh', 'processed'],
        ['active', 'this step'],
        ['danger', 'wrong'],
      ]}
    />
  {/snippet}
</Stage>

<style>
div {
  margin-bottom: 6px;
}
.heading text,
.order {
  font-size: var(--stage-small);
  font-weight: 700;
}
.heading tspan {
  font-weight: 400;
}
.card {
  fill: var(--card);
}
.absent {
  fill: var(--well);
}
.owner {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.halted {
  stroke-dasharray: 3 4;
}
</style>
