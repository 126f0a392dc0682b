<script lang="ts">
import { capitalize } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import {
  type BTreeState,
  type bTreeEngine,
  CAPACITY,
  countOldPages,
  createRange,
  getLetter,
  KEY_FORMAT,
  MAX_FILE_PAGES,
  MAX_KEY,
  namePage,
  observeScan,
  SCAN_WIDTH,
} from './engine.ts';
import { formatComparison, KEY_HEIGHT, placeLinks, placePages } from './layout.ts';
import { type Operation, playOperation } from './play-operation.ts';
import { findOverflow, findPath, hasKey, isLeaf, listLeaves, type Page } from './tree.ts';

/** The tree, with leaves as columns that show how full they are, above the file of its pages. */
const stage = getStage<typeof bTreeEngine>();
const { frame, previous, controller } = $derived(stage);
const { config, root, key, split, file, written } = $derived(frame.state);
const step = $derived(frame.action?.type);

const format = { ...KEY_FORMAT, limit: `1 to ${MAX_KEY}. Scan reads up to key + ${SCAN_WIDTH}.` };
const play = (operation: Operation) =>
  controller && playOperation(controller, frame.state, operation);

const pages = $derived(placePages(root));
const scan = $derived(observeScan(frame.state));
const links = $derived(config.isAppendOnly ? [] : placeLinks(pages));
const path = $derived(scan || step === 'lookUp' || step === 'insert' ? findPath(root, key) : []);
const overflow = $derived(findOverflow(root, key, CAPACITY));
const fileNote = $derived(
  config.isAppendOnly ? `${countOldPages(frame.state)} of them old` : 'in order of creation',
);

const note = $derived.by(() => {
  if (overflow) return `${getLetter(overflow.id)} overflows`;
  if (scan) return `scan ${key} to ${frame.state.scan!.to}`;
  if (step === 'lookUp') return `${key} ${hasKey(root, key) ? 'found' : 'not found'}`;
  if (step === 'insert') return `${key} inserted`;
  if (!split) return '';
  return split.parent.keys.length === 1 ? 'new root' : `${getLetter(split.left.id)} has split`;
});

function getTone(page: Page, slot: number) {
  const value = page.keys[slot];
  if (value === undefined) return 'empty';
  if (scan) return isLeaf(page) && scan.keys.includes(value) ? 'active' : 'data';
  if (split) {
    const isSeparator = page.id === split.parent.id && value === split.separator;
    return isSeparator || page.id === split.right.id ? 'active' : 'data';
  }
  return isLeaf(page) && value === key && path.length > 0 ? 'active' : 'data';
}

function getFileTone(id: number, position: number) {
  if (written.includes(position)) return 'active';
  return file.lastIndexOf(id) === position ? 'data' : 'plain';
}

function getRows({ root }: BTreeState) {
  const leaves = listLeaves(root);
  const keys = leaves.flatMap((leaf) => leaf.keys).length;
  return [
    ['Keys', `${keys} in ${leaves.length} leaves`],
    ['Share of leaf space in use', `${Math.round((100 * keys) / leaves.length / CAPACITY)}%`],
    ['Pages read per lookup', String(findPath(root, 0).length)],
  ] as const;
}

describePicture(() => ({
  'Pages of the tree': [
    ['Page', 'Keys', 'Children'],
    ...pages.map(({ page }) => [
      capitalize(namePage(root, page)),
      page.keys.join(', '),
      page.children.map(({ id }) => getLetter(id)).join(', ') || 'none',
    ]),
  ],
  'Search path': path.map((page) => namePage(root, page)).join(', then '),
  'This step': note,
  'Keys found by the scan': scan?.keys.join(', '),
  'Pages in the file': file
    .map((id, position) => getLetter(id) + (file.lastIndexOf(id) === position ? '' : ' (old copy)'))
    .join(', '),
}));
</script>

<Stage height={308} panelWidth={320}>
  {#snippet picture()}
    <g class="tree">
      {#each pages as { page, left, width, y, pointer } (page.id)}
        {#if pointer}
          <line
            class={{ path: path.includes(page) }}
            x1={toPercent(pointer.x)}
            y1={pointer.y}
            x2={toPercent(left + width / 2)}
            y2={y}
          />
        {/if}
      {/each}
      {#each pages as { page, left, width, y, height, slots } (page.id)}
        {const name = $derived(capitalize(namePage(root, page)))}
        <g data-shared-id="page {page.id}">
          <rect
            class={[
              'page',
              {
                path: path.includes(page) || scan?.leaves.includes(page),
                overflow: page === overflow,
              },
            ]}
            x={toPercent(left)}
            {y}
            width={toPercent(width)}
            {height}
            rx="4"
          />
          <text class="name" x={toPercent(left + width / 2)} y={y + 14}>
            <tspan class={{ 'is-wide-only': isLeaf(page) }}>{name.slice(0, -1)}</tspan>{name.at(-1)}
          </text>
        </g>
        {#each slots as slot, i (page.keys[i] ?? -i)}
          {const value = $derived(page.keys[i])}
          <DataCell
            name={value ? `${isLeaf(page) ? 'key' : 'separator'} ${value}` : `free ${page.id} ${i}`}
            left={slot.left + 0.004}
            width={slot.width - 0.008}
            y={slot.y}
            height={KEY_HEIGHT - 3}
            tone={getTone(page, i)}
            text={value ?? ''}
          />
        {/each}
      {/each}
      {#each links as { target, from, to, y } (target.id)}
        {const isFollowed = $derived(scan?.leaves.includes(target, 1))}
        <line class={{ path: isFollowed }} x1={toPercent(from)} x2={toPercent(to)} y1={y} y2={y} />
        <svg x={toPercent(to)} {y} overflow="visible">
          <path class={['arrowhead', { path: isFollowed }]} d="M-6-4-1 0-6 4" />
        </svg>
      {/each}
      {#each path.slice(0, -1) as page, i (page.id)}
        <text class="comparison" y={14 + 18 * i}>
          <tspan class="is-wide-only">In {namePage(root, page)}:{' '}</tspan>{formatComparison(
            page,
            key,
          )}
        </text>
      {/each}
      <text class={['lane', { wrong: overflow }]} x="100%" y="15" text-anchor="end">{note}</text>

      <text class="lane" y="276">
        File on disk <tspan class="small" font-weight="400">{file.length} pages, {fileNote}</tspan>
      </text>
      <rect class="well" y="283" width="100%" height="24" rx="4" />

      {#each file as id, position (position)}
        <DataCell
          name="file {position}"
          left={position / MAX_FILE_PAGES + 0.002}
          width={1 / MAX_FILE_PAGES - 0.004}
          y={283}
          height={24}
          tone={getFileTone(id, position)}
          text={getLetter(id)}
        />
      {/each}
    </g>
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your key"
      {format}
      example="40"
      isDisabled={!controller}
      buttons={[
        ['Insert', (key) => play({ type: 'insert', key })],
        ['Look up', (key) => play({ type: 'lookUp', key })],
        ['Scan', (key) => play({ type: 'scan', ...createRange(key) })],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    {#if config.isAppendOnly}<Moves
        columns={1}
        actions={[[{ type: 'compact' }, 'Compact file']]}
      />{/if}
    <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'stored'],
        ['active', 'this step'],
        ...(config.isAppendOnly ? [['card', 'old copy'] as const] : []),
      ]}
    >
      <LegendItem meaning="free">
        <rect class="free" x="-7" y="-6" width="14" height="12" />
      </LegendItem>
      <LegendItem meaning="search path"><line class="path" x1="-9" x2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
line,
.arrowhead,
.page,
.free {
  stroke: var(--edge);
  stroke-width: 1.3;
}
.page {
  fill: var(--card);
}
.free {
  fill: none;
  stroke-dasharray: 3 3;
}
.arrowhead {
  fill: none;
}
.path {
  stroke: var(--accent);
  stroke-width: 3;
}
.overflow {
  stroke: var(--danger);
  stroke-width: 3;
}
.name,
.comparison {
  font-size: var(--stage-small);
  font-weight: 700;
}
.name {
  text-anchor: middle;
}
text.comparison {
  fill: var(--accent);
}
@container (max-width: 559px) {
  .tree {
    --stage-label: 13px;
  }
}
</style>
