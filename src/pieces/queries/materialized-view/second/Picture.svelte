<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { viewEngine } from './engine.ts';
import { BLOCKS, countPackages, DELETED_ID, findErrors, getPackage, type Part } from './model.ts';

/** The inserted block at the top, its paths into both tables, and the reasons why they differ. */
const stage = getStage<typeof viewEngine>();
const { frame, previous } = $derived(stage);
const { config, hasView, inserted, downloads, totals } = $derived(frame.state);

const [TARGET_LEFT, CELL] = [0.57, 0.087];
const getPartTop = (part: number) => 120 + 35 * part;
const ACTIONS = [
  [{ type: 'insert' }, 'Insert next block'],
  [{ type: 'retry' }, 'Retry last insert'],
  [{ type: 'create' }, 'Create view'],
  [{ type: 'delete' }, `Delete row ${DELETED_ID}`],
  [{ type: 'mergeSource' }, 'Merge source'],
  [{ type: 'mergeTarget' }, 'Merge target'],
  [{ type: 'truncate' }, 'Truncate target'],
  [{ type: 'backfill' }, 'Backfill target'],
] as const;

const isInserting = $derived(frame.action?.type === 'insert' || frame.action?.type === 'retry');
const errors = $derived(findErrors(frame.state));
const reasons = $derived([
  ['Never counted', '−', errors.missed],
  ['Counted again', '+', errors.repeated],
  ['Deleted, still counted', '+', errors.deleted],
] as const);
const isWrong = $derived(hasView && reasons.some(([, , ids]) => ids.length > 0));

const correctSum = $derived(
  totals.flat().length + errors.missed.length - errors.repeated.length - errors.deleted.length,
);

const getTone = (part: Part, before: Part | undefined) =>
  frame.action?.type === 'delete' || part.join() === before?.join() ? 'data' : 'active';

function describeSource(): string {
  if (config.engine === 'Null') return 'Null: stores no rows';
  const rows = downloads.flat();
  const { size } = new Set(rows);
  return `Rows: ${rows.length}${size < rows.length ? ` (${size} distinct)` : ''}`;
}

function listRows(ids: Part): string {
  const rows = [...new Set(ids)].sort((a, b) => a - b);
  return `${rows.length === 1 ? 'row' : 'rows'} ${rows.join(', ')}`;
}

describePicture(() => ({
  View: hasView ? 'exists' : 'not created yet',
  'Sum of the target': `${totals.flat().length}${isWrong ? `, not ${correctSum}` : ''}`,
  ...Object.fromEntries(
    reasons.map(([reason, , ids]) => [reason, ids.length > 0 && listRows(ids)]),
  ),
  'Parts of the source table': downloads.filter(({ length }) => length > 0).map(listRows),
  'Parts of the target table': totals.map(
    (part) =>
      countPackages(part)
        .map(([name, count]) => `package ${name}: ${count}`)
        .join(', ') || 'empty',
  ),
}));
</script>

{#snippet arrow(x: string, y: number, length: number, isUsed: boolean)}
  <svg {x} {y} overflow="visible">
    <path class={{ used: isUsed }} d="M0 0v{length}m-5-6 5 6 5-6" />
  </svg>
{/snippet}

{#snippet table(left: number, width: number, name: string, cells: string, parts: number)}
  {const x = $derived(toPercent(left))}
  <rect class="card" {x} y="78" width={toPercent(width)} height="170" rx="5" />
  <text class="lane" {x} dx="6" y="96">{name}</text>
  <text class="small" {x} dx="6" y="112">{cells}</text>
  {#each { length: parts } as _, part (part)}
    <rect
      class="well"
      stroke="var(--edge)"
      x={toPercent(left + 0.008)}
      y={getPartTop(part)}
      width={toPercent(width - 0.016)}
      height="32"
      rx="4"
    />
    {#if left < TARGET_LEFT && downloads[part]!.length < 5}
      <text
        class="small"
        x={toPercent(left + width - 0.016)}
        y={getPartTop(part) + 21}
        text-anchor="end"
      >
        part
      </text>
    {/if}
  {/each}
{/snippet}

<Stage height={326} panelWidth={300}>
  {#snippet picture()}
    <rect class="card" x="0.2%" y="1" width="54.8%" height="48" rx="5" />
    <text class="small" x="8" y="15">
      {isInserting ? 'Inserted block' : 'No insert in this step'}
    </text>
    {#each isInserting ? BLOCKS[inserted - 1]! : [] as id, i (id)}
      <DataCell
        name="block {id}"
        left={0.016 + CELL * i}
        width={CELL - 0.005}
        y={20}
        height={25}
        tone="active"
        text="{id}{getPackage(id)}"
      />
    {/each}
    {@render arrow('27%', 50, 26, isInserting)}

    <rect class={['card', { absent: !hasView }]} x="62%" y="1" width="37.8%" height="48" rx="5" />
    <text class="lane" x="62%" dx="6" y="21">
      {#if hasView}View{:else}No view yet{/if}
    </text>
    {#if hasView}
      <text class="small" x="62%" dx="6" y="39">
        counts<tspan class="is-wide-only">{' by package in'}</tspan> the block
      </text>
      <line class={{ used: isInserting }} x1="55%" x2="61.5%" y1="25" y2="25" />
      <svg x="61.5%" y="25" overflow="visible">
        <path class={{ used: isInserting }} d="m-6-5 6 5-6 5" />
      </svg>
      {@render arrow('81%', 50, 26, isInserting)}
    {/if}

    {@render table(0.002, 0.548, 'Source: downloads', '1a is row 1, package a', downloads.length)}
    {#each downloads as part, row (row)}
      {#each part as id, i (id)}
        <DataCell
          name="row {row} {id}"
          left={0.016 + CELL * i}
          width={CELL - 0.005}
          y={getPartTop(row) + 3}
          height={26}
          tone={getTone(part, previous.state.downloads[row])}
          text="{id}{getPackage(id)}"
        />
      {/each}
    {/each}
    <text class="lane" x="8" y="241">
      {describeSource()}
    </text>

    {@render table(TARGET_LEFT, 0.428, 'Target: totals', 'count per package', totals.length)}
    {#each totals as part, row (row)}
      {#each countPackages(part) as [name, count], i (name)}
        <DataCell
          name="total {row} {name}"
          left={TARGET_LEFT + 0.014 + 0.203 * i}
          width={0.197}
          y={getPartTop(row) + 3}
          height={26}
          tone={getTone(part, previous.state.totals[row])}
          text="{name}: {count}"
        />
      {/each}
    {/each}
    <text class={['lane', { wrong: isWrong }]} x={toPercent(TARGET_LEFT)} dx="6" y="241">
      Sum: {totals.flat().length}{isWrong ? `, not ${correctSum}` : ''}
    </text>

    <text class="heading" x="8" y="267">Errors in the target’s sum</text>
    {#each reasons as [reason, sign, ids], i (reason)}
      {const y = $derived(285 + 18 * i)}
      <g class={['reason', { wrong: ids.length > 0 }]} data-shared-id={reason}>
        <text x="32" {y} text-anchor="end">{ids.length > 0 ? `${sign}${ids.length}` : '0'}</text>
        <text x="40" {y}>{reason}{ids.length > 0 ? `: ${listRows(ids)}` : ''}</text>
      </g>
    {/each}
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'stored row'],
        ['active', 'just written'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.absent {
  fill: none;
  stroke-dasharray: 4 4;
}
path,
line {
  fill: none;
  stroke: var(--edge);
  stroke-width: 1.5;
}
.used {
  stroke: var(--ink);
  stroke-width: 3;
}
.reason text {
  font-size: var(--stage-small);
}
.wrong text {
  fill: var(--danger-ink);
  font-weight: 700;
}
</style>
