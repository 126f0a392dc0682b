<script lang="ts">
import { capitalize } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import Outcome from '../../kit/Outcome.svelte';
import {
  getTree,
  INITIAL_KEYS,
  KEY_FORMAT,
  type SkipListState,
  type skipListEngine,
} from './engine.ts';
import ListView from './ListView.svelte';
import { locateKey } from './list.ts';
import OperationView from './OperationView.svelte';
import { OPERATION_KINDS } from './operation.ts';
import { hasMissed, type Search } from './readers.ts';
import TreeView from './TreeView.svelte';
import { getHeight } from './tree.ts';

/** A tree above a skip list, with each key in the same column of both. */
const stage = getStage<typeof skipListEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, steps, towers, unlinked, search, operation } = $derived(frame.state);
const hasTree = $derived(config.kind !== 'none');

const NAMES = { avl: 'AVL tree', 'red-black': 'Red-black tree', unbalanced: 'Unbalanced tree' };

const keys = $derived(
  [...towers, ...(unlinked ? [unlinked] : [])].map(({ key }) => key).sort((a, b) => a - b),
);
const getX = (key: number) => locateKey(keys, key);
/** Steps of the latest insert. The picture marks their nodes until the next insert. */
const latest = $derived(
  keys.length > INITIAL_KEYS.length
    ? steps.slice(steps.findLastIndex(({ kind }) => kind === 'leaf'))
    : [],
);
const rotation = $derived(latest.findLast(({ kind }) => kind === 'rotation'));

function describeReader({ target }: Search, { status }: Search['inTree' | 'inList']) {
  if (status === 'searching') return { text: `searching for ${target}` };
  if (status === 'found') return { tone: 'good', text: `${target} found` } as const;
  return { text: `${target} is absent` };
}

const treeNote = $derived.by(() => {
  if (hasMissed(search))
    return {
      tone: 'bad',
      text: `The reader misses ${search!.target}.`,
      detail: 'A rotation moved that key above the reader.',
    } as const;
  return search && describeReader(search, search.inTree);
});

function getRows(state: SkipListState): [string, string][] {
  if (!hasTree)
    return [
      ['Keys', String(state.towers.length)],
      ['Pointers followed', String(state.operation ? state.operation.path.length - 1 : 0)],
    ];
  const rotations = state.steps.filter(({ kind }) => kind === 'rotation');
  return [
    ['Height of the tree', String(getHeight(getTree(state)))],
    ['Rotations since the first key', String(rotations.length)],
  ];
}

const buttons: [string, (key: number) => void][] = $derived(
  hasTree
    ? [
        ['Search', (key) => controller?.act({ type: 'find', key })],
        ['Insert', (key) => controller?.act({ type: 'insert', key })],
      ]
    : OPERATION_KINDS.map((kind) => [
        capitalize(kind),
        (key) => controller?.act({ type: 'begin', kind, key }),
      ]),
);
</script>

<Stage height={354} panelWidth={320}>
  {#snippet picture()}
    {#if config.kind === 'none'}
      <OperationView {towers} {operation} />
    {:else}
      <text class="lane" y="14">{NAMES[config.kind]}</text>
      {#if rotation}
        {const [up, down] = $derived(rotation.keys)}
        <text class="small" x="100%" y="14" text-anchor="end">
          rotation: {down}<tspan class="is-wide-only">{' '}moves</tspan> down,
          {up}<tspan class="is-wide-only">{' '}moves</tspan> up
        </text>
      {/if}
      {#if treeNote}<Outcome title="Search in the tree" y={202} isAtRight {...treeNote} />{/if}
      <TreeView
        tree={getTree(frame.state)}
        {keys}
        {getX}
        hasColours={config.kind === 'red-black'}
        changed={latest.flatMap((step) => step.keys)}
        reader={search?.inTree}
      />
      <line class="rule" x2="100%" y1="211" y2="211" />
      <text class="lane" y="232">Skip list</text>
      {#if search}<Outcome
          title="Search in the skip list"
          y={232}
          isAtRight
          {...describeReader(search, search.inList)}
        />{/if}
      <ListView
        {towers}
        {unlinked}
        {getX}
        changed={latest[0]?.keys[0]}
        path={search?.inList.path}
      />
    {/if}
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your key"
      format={KEY_FORMAT}
      example="42"
      isDisabled={!controller}
      {buttons}
    />
  {/snippet}
  {#snippet panel()}
    <Moves
      columns={1}
      actions={[
        hasTree
          ? [{ type: 'read' }, 'Advance only the readers']
          : [{ type: 'clear' }, 'Empty the list'],
      ]}
    />
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ...(config.kind === 'red-black'
          ? ([
              ['red', 'red node'],
              ['on-value', 'black node'],
            ] as const)
          : ([['calm', 'node']] as const)),
        ['active', 'changed'],
      ]}
    >
      <LegendItem meaning="search path" width={30}>
        <path d="M-15 0H0" /><circle cx="7" r="7" />
      </LegendItem>
      {#if hasTree}<LegendItem meaning="position before a rotation">
          <circle class="former" r="7" />
        </LegendItem>{/if}
    </Legend>
  {/snippet}
</Stage>

<style>
path,
circle {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
.former {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-dasharray: 3 2;
}
</style>
