<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import Costs from './Costs.svelte';
import {
  formatNumber,
  formatPages,
  type ScanState,
  SHOWN_ENTRIES,
  type scanEngine,
} from './engine.ts';
import { MATCH_COUNTS, PAGES, RANDOM_PAGE_COSTS, ROWS } from './model.ts';
import { getReads, PLAN_NAMES } from './view.ts';

/** From top to bottom: the query, five reads of one plan, the table's pages, and the costs. */
const stage = getStage<typeof scanEngine>();
const { frame, previous } = $derived(stage);
const { query, shown } = $derived(frame.state);

const GRID = { top: 102, columns: 46, rowHeight: 9.5 };
const MENUS = {
  matches: [
    'First query',
    MATCH_COUNTS.map((n) => [n, `${(100 * n) / ROWS}% of the rows`] as const),
  ],
  randomPageCost: [
    'A random read costs',
    RANDOM_PAGE_COSTS.map((cost) => [cost, `${cost} sequential reads`] as const),
  ],
  column: [
    'Filter on',
    [
      ['price', 'price (scattered rows)'],
      ['id', 'id (adjacent rows)'],
    ],
  ],
} as const;

const getPageLeft = (page: number) => (page % GRID.columns) / GRID.columns;
const getPageTop = (page: number) => GRID.top + Math.floor(page / GRID.columns) * GRID.rowHeight;
const GRID_HEIGHT = Math.ceil(PAGES / GRID.columns) * GRID.rowHeight;
/** One path for many pages, in which a column is one unit wide. */
const drawPages = (drawn: readonly number[]): string =>
  drawn
    .map(
      (page) =>
        `M${page % GRID.columns} ${getPageTop(page) - GRID.top}h.86v${GRID.rowHeight - 1.5}h-.86z`,
    )
    .join('');
const ALL_PAGES = drawPages(Array.from({ length: PAGES }, (_, page) => page));

const { order, pages, rows, examples } = $derived(getReads(frame.state));
const isFollowing = $derived(frame.action?.type === 'follow');
const readBefore = $derived(new Set(isFollowing ? previous.state.pages : pages));

const formatShare = (part: number, whole: number) => `${((100 * part) / whole).toFixed(1)}%`;
function summarize(state: ScanState) {
  const reads = getReads(state);
  return [
    ['Rows read', formatNumber(reads.rows), formatShare(reads.rows, ROWS)],
    ['Pages read', String(reads.pages.length), formatShare(reads.pages.length, PAGES)],
  ] as const;
}

describePicture(() => ({
  [PLAN_NAMES[shown]]:
    `${formatPages(pages.length)} of ${PAGES} and ${formatNumber(rows)} rows read`,
}));
</script>

<Stage height={382} panelWidth={310}>
  {#snippet picture()}
    <text class="small mono" y="12">
      SELECT * <tspan class="is-wide-only">{'FROM items '}</tspan>WHERE {query.column} &lt; {query.matches}
    </text>
    <text class="lane" y="33">{PLAN_NAMES[shown]}: {order}</text>
    <svg
      y={GRID.top}
      height={GRID_HEIGHT}
      viewBox="0 0 {GRID.columns} {GRID_HEIGHT}"
      preserveAspectRatio="none"
      overflow="visible"
    >
      <path class="page" d={ALL_PAGES} />
      <path class="read" d={drawPages([...readBefore])} />
      <path class="new" d={drawPages(pages.filter((page) => !readBefore.has(page)))} />
    </svg>
    {#each examples as { prefix, label, page }, i (i)}
      {const [x, y] = $derived([
        toPercent(getPageLeft(page) + 0.43 / GRID.columns),
        getPageTop(page) + 4,
      ])}
      {#if rows > 0}
        <line class="pointer" x1={toPercent((i + 0.5) / SHOWN_ENTRIES)} y1="80" x2={x} y2={y} />
        <circle cx={x} cy={y} r="2.5" />
      {/if}
      <DataCell
        name="entry {i}"
        left={i / SHOWN_ENTRIES + 0.003}
        width={1 / SHOWN_ENTRIES - 0.006}
        y={40}
        height={40}
        tone={isFollowing ? 'active' : 'plain'}
      />
      {const centre = $derived(toPercent((i + 0.5) / SHOWN_ENTRIES))}
      <g class={['entry', { 'on-active': isFollowing }]} data-shared-id="entry text {i}">
        <text x={centre} y="56" font-weight="700">
          <tspan class="is-wide-only">{prefix}</tspan>{label}
        </text>
        <text x={centre} y="73">page {page}</text>
      </g>
    {/each}
    <text class="lane" y="232">Table: {PAGES} pages</text>
    <text class="label" x="100%" y="232" text-anchor="end">
      {formatPages(pages.length)}<tspan class="is-wide-only">
        {` and ${formatNumber(rows)} rows`}
      </tspan> read
    </text>
    <Costs state={frame.state} top={242} />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <StateTable
      columns={['count', 'of the table']}
      rows={summarize(frame.state)}
      previous={summarize(previous.state)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'unread page'],
        ['calm', 'page read'],
        ['active', 'this step'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.page {
  fill: var(--card);
}
.read {
  fill: var(--calm);
}
.new {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 0.75;
  vector-effect: non-scaling-stroke;
}
.entry text {
  font-size: var(--stage-small);
  text-anchor: middle;
}
.on-active text {
  fill: var(--on-active);
}
.pointer {
  stroke: var(--accent);
  stroke-width: 1.5;
}
circle {
  fill: var(--accent);
}
@container (max-width: 339px) {
  .entry text {
    font-size: 12px;
  }
}
</style>
