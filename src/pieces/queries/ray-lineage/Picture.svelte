<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import NodeLink from '#drawing/NodeLink.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { lineageEngine } from './engine.ts';
import { type Cluster, isHeld, isMissing, NAMES, TASKS } from './model.ts';

/** The task graph, in one lane for each node, and the driver beside the first lane. */
const stage = getStage<typeof lineageEngine>();
const { frame, previous } = $derived(stage);
const cluster = $derived(frame.state);

const COLUMNS = [0, 1, 0, 1, 2];
const [WIDTH, HEIGHT] = [0.28, 58];
const LANES = [
  { top: 1, width: '66%', cells: 62, runs: 54 },
  { top: 154, width: '99.6%', cells: 190, runs: 266 },
];
const ACTIONS = [
  [{ type: 'crash', node: 0 }, 'Crash node 1'],
  [{ type: 'crash', node: 1 }, 'Crash node 2'],
] as const;
const MENUS = {
  kept: [
    'Driver keeps',
    NAMES.map((name) => [name, name === 'e' ? 'only e' : `${name} and e`] as const),
  ],
  canRetry: [
    'Task c',
    [
      [true, 'may run again'],
      [false, 'has max_retries=0'],
    ],
  ],
} as const;

function describeObject(task: number) {
  const { name } = TASKS[task]!;
  const { copies, isPending, isLost } = cluster.objects[task]!;
  if (copies.length > 0) return ['data', 'stored'] as const;
  const isResubmitted = frame.action?.type === 'resubmit' && frame.action.task === task;
  if (cluster.hasFailed && name === 'c') return ['lost', 'no retry'] as const;
  if (cluster.hasFailed && isPending) return ['lost', 'failed'] as const;
  if (isPending) return [isResubmitted ? 'active' : 'plain', 'pending'] as const;
  if (isLost) return ['lost', 'lost'] as const;
  return isMissing(cluster, task) ? (['plain', 'needed'] as const) : (['empty', 'freed'] as const);
}

function describeRuns(task: number): string {
  const { runs } = cluster.objects[task]!;
  return ['not run yet', 'ran once', 'ran twice'][runs] ?? `ran ${runs} times`;
}

const nodes = $derived(
  TASKS.map(({ name, call, node }, task) => {
    const [tone, status] = describeObject(task);
    const left = 0.015 + 0.345 * COLUMNS[task]!;
    const y = LANES[node]!.cells;
    return {
      name,
      left,
      width: WIDTH,
      y,
      height: HEIGHT,
      tone,
      heading: call,
      text: `${name}: ${status}`,
    };
  }),
);
const links = TASKS.flatMap(({ name, inputs }) =>
  inputs.map((i) => ({ from: NAMES[i]!, to: name })),
);
const held = $derived(NAMES.filter((_, task) => isHeld(cluster, task)));
const isCrashing = $derived(frame.action?.type === 'crash' ? frame.action.node : null);

const listCounts = ({ objects }: Cluster) =>
  [
    ['Objects stored', String(objects.filter(({ copies }) => copies.length > 0).length)],
    ['Tasks repeated', `${objects.filter(({ runs }) => runs > 1).length} of 5`],
  ] as const;

describePicture(() => ({
  'The driver keeps': held.join(', '),
  'Crashed and replaced': cluster.crashes.map((node) => `node ${node + 1}`).join(', '),
  Objects: [
    ['Object', 'Task', 'Node', 'State', 'Runs'],
    ...TASKS.map(({ name, call, node }, task) => [
      name,
      call,
      node + 1,
      describeObject(task)[1],
      describeRuns(task),
    ]),
  ],
}));
</script>

<Stage height={298} panelWidth={300}>
  {#snippet picture()}
    {#each LANES as { top, width }, node (node)}
      {const copies = $derived(
        NAMES.filter(
          (_, task) => TASKS[task]!.node !== node && cluster.objects[task]!.copies.includes(node),
        ),
      )}
      <rect class="card" x="0.2%" y={top} {width} height={node === 0 ? 132 : 142} rx="5" />
      <g transform="translate(17 {top + 17})"><Machine width={20} isHeadOnly /></g>
      <text class="lane" x="33" y={top + 22}>Node {node + 1}</text>
      {#if cluster.crashes.includes(node)}
        <text
          class={['note', { wrong: isCrashing === node }]}
          x={node === 0 ? '65%' : '98.5%'}
          y={top + 22}
        >
          crashed<tspan class="is-wide-only">, and was replaced</tspan>
        </text>
      {/if}
      {#if copies.length > 0}
        <text class="small" x="1.5%" y={top + 133}>This node also stores {copies.join()}</text>
      {/if}
    {/each}
    <NodeLink title={null} {nodes} {links} />
    {#each nodes as { name, left }, task (name)}
      <text
        class={['runs', { wrong: cluster.objects[task]!.runs > 1 }]}
        x={toPercent(left + WIDTH / 2)}
        y={LANES[TASKS[task]!.node]!.runs}
      >
        {describeRuns(task)}
      </text>
    {/each}

    <rect class="card" x="69%" y="1" width="30.8%" height="144" rx="5" />
    <text class="lane" x="69%" dx="7" y="21">Driver</text>
    <text class="small" x="69%" dx="7" y="40">keeps {held.join(', ')}</text>
    <text class="small" x="69%" dx="7" y="59">Lineage:</text>
    {#each TASKS as { name, call }, task (name)}
      <text
        class={[
          'lineage',
          { used: frame.action?.type === 'resubmit' && frame.action.task === task },
        ]}
        x="69%"
        dx="7"
        y={76 + 15 * task}
      >
        {name}<tspan class="is-wide-only">{' '}</tspan>=<tspan class="is-wide-only">
          {' '}
        </tspan>{call}
      </text>
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listCounts(cluster)} previous={listCounts(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'stored'],
        ['active', 'just resubmitted'],
      ]}
    >
      <LegendItem meaning="is an input of">
        <path d="M-9 0H9M3-4l6 4-6 4" fill="none" stroke="var(--edge)" stroke-width="1.5" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.note,
.runs {
  font-size: var(--stage-small);
  text-anchor: middle;
}
.lineage {
  font-size: 12px;
}
.used {
  font-weight: 700;
  text-decoration: underline;
}
.note {
  text-anchor: end;
}
</style>
