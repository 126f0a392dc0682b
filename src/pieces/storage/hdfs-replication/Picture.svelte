<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import Shelf from '#drawing/Shelf.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  BLOCKS,
  getRack,
  hasSilentNode,
  listBlocksWith,
  listQueue,
  NODES,
  NODES_PER_RACK,
} from './cluster.ts';
import type { HdfsState, hdfsEngine } from './engine.ts';

/** The NameNode's count of each block's replicas, above the racks of DataNodes. */
const stage = getStage<typeof hdfsEngine>();
const { frame, previous } = $derived(stage);
const { cluster, copies } = $derived(frame.state);
const copy = $derived(frame.action?.type === 'copy' ? copies.at(-1) : undefined);
const mostBlocks = $derived(Math.max(8, ...cluster.map(({ blocks }) => blocks.length)));

const QUEUES = ['missing', '1 replica', '2 replicas', '3 replicas'];
const COUNT_TONES = ['empty', 'lost', 'data', 'data'] as const;
const QUEUE_LEFT = 0.24;
const QUEUE_PITCH = (1 - QUEUE_LEFT) / BLOCKS.length;
const MENUS = {
  hasPriority: [
    'Repair',
    [
      [true, 'fewest replicas first'],
      [false, 'in alphabetical order'],
    ],
  ],
} as const;
const ACTIONS = [
  ...NODES.map((node) => [{ type: 'crash', node }, `Crash node\u00a0${node + 1}`] as const),
  [{ type: 'timeout' }, 'Wait for timeout'],
  [{ type: 'copy' }, 'Repair a block'],
] as const;

function getTone(node: number, block: string) {
  if (copy?.block === block && (copy.source === node || copy.target === node)) return 'active';
  if (listQueue(cluster, 1).includes(block)) return 'lost';
  return copies.some((each) => each.block === block && each.target === node) ? 'done' : 'data';
}

const listBlocks = (node: number) =>
  cluster[node]!.blocks.map(
    (block) =>
      ({
        id: `${block} on ${node}`,
        text: block,
        tone: getTone(node, block),
        from: copy && `${block} on ${copy.source}`,
      }) as const,
  );

/** Horizontal position at which the arrow of a copy meets a node, clear of the rack's name. */
const getPort = (node: number) =>
  toPercent(getRack(node) * 0.34 + (node % NODES_PER_RACK ? 0.28 : 0.04));

const getRows = ({ cluster, copies, safeAfter }: HdfsState) =>
  [
    ['Blocks with one live replica', String(listBlocksWith(cluster, 1).length)],
    ['Repairs so far', String(copies.length)],
    ['Repairs until no single replica', String(safeAfter ?? '–')],
  ] as const;

describePicture(() => ({
  'Blocks by the NameNode’s count': QUEUES.map(
    (name, count) => `${name}: ${listQueue(cluster, count).join(', ') || 'none'}`,
  ),
}));
</script>

<Stage height={308} panelWidth={340}>
  {#snippet picture()}
    <g transform="translate(10 10)"><Machine width={18} isHeadOnly /></g>
    <text class="lane" x="25" y="16">
      NameNode<tspan class="small is-wide-only" font-weight="400">
        {' '}replicas it counts per block
      </tspan>
    </text>
    {#if hasSilentNode(cluster)}
      <text class="lane wrong" x="100%" y="16" text-anchor="end">
        out of date<tspan class="is-wide-only">: no heartbeats</tspan>
      </text>
    {/if}
    {#each QUEUES as name, replicas (name)}
      {const y = $derived(26 + 26 * replicas)}
      <rect class="well" {y} width="100%" height="24" rx="4" />
      <text
        class={['queue', { wrong: replicas === 0 && listQueue(cluster, 0).length > 0 }]}
        x="4"
        y={y + 17}
      >
        {name}
      </text>
    {/each}
    {#each BLOCKS as block, i (block)}
      {const replicas = $derived(
        QUEUES.findIndex((_, count) => listQueue(cluster, count).includes(block)),
      )}
      <DataCell
        name="count of {block}"
        left={QUEUE_LEFT + i * QUEUE_PITCH}
        width={QUEUE_PITCH - 0.006}
        y={27 + 26 * replicas}
        height={22}
        tone={block === copy?.block ? 'active' : COUNT_TONES[replicas]!}
        text={block}
      />
    {/each}

    {#each NODES as node (node)}
      {const { status } = $derived(cluster[node]!)}
      {const rackLeft = $derived(getRack(node) * 0.34)}
      {const left = $derived(rackLeft + 0.004 + (node % NODES_PER_RACK) * 0.158)}
      {#if node % NODES_PER_RACK === 0}
        <rect class="well" x={toPercent(rackLeft)} y="138" width="32%" height="170" rx="5" />
        <text class="lane" x={toPercent(rackLeft + 0.16)} y="155" text-anchor="middle">
          Rack {getRack(node) + 1}
        </text>
      {/if}
      <Shelf
        title="DataNode {node + 1} in rack {getRack(node) + 1}"
        name={String(node + 1)}
        {left}
        width={0.154}
        y={161}
        height={130}
        columns={2}
        rows={Math.ceil(mostBlocks / 2)}
        blocks={listBlocks(node)}
        isCrashed={status !== 'up'}
      />
      <text
        class={['small', { wrong: status !== 'up' }]}
        x={toPercent(left + 0.077)}
        y="304"
        text-anchor="middle"
      >
        {#if status === 'up'}<tspan class="is-wide-only">DataNode{' '}</tspan>{/if}{status}
      </text>
    {/each}
    {#if copy}
      {const [source, target] = $derived([getPort(copy.source), getPort(copy.target)])}
      <g class="copy">
        <line x1={source} x2={source} y1="160" y2="133" />
        <line x1={source} x2={target} y1="133" y2="133" />
        <svg x={target} overflow="visible"><path d="M0 133V159m-5-7 5 7 5-7" /></svg>
      </g>
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['danger', 'last replica'],
        ['active', 'this step'],
        ['fresh', 'new'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.copy {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2;
  stroke-linecap: round;
}
.queue {
  font-size: var(--stage-small);
}
</style>
