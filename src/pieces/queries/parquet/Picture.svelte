<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatCount, type scanEngine } from './engine.ts';
import File from './File.svelte';
import { countDecoded, getNextStep, runScan, USER_COUNT } from './model.ts';
import { locateRow } from './view.ts';

/** The query above the file, and its result below. */
const stage = getStage<typeof scanEngine>();
const { frame, previous } = $derived(stage);
const scan = $derived(frame.state);
const { config } = $derived(scan);
const step = $derived(scan.done.at(-1));
const isFinished = $derived(!getNextStep(scan));

const MENUS = {
  user: ['Find user', Array.from({ length: USER_COUNT }, (_, i) => [i, String(i)] as const)],
  sortedBy: [
    'File sorted by',
    [
      ['time', 'time'],
      ['user', 'user'],
    ],
  ],
  isLate: [
    'Materialize',
    [
      [true, 'late: filter first'],
      [false, 'early: decode first'],
    ],
  ],
} as const;
const VARIANTS = [
  ['Sorted by time, decode first', 'time', false],
  ['Sorted by time, filter first', 'time', true],
  ['Sorted by user, decode first', 'user', false],
  ['Sorted by user, filter first', 'user', true],
] as const;

const bars = $derived(
  VARIANTS.map(([name, sortedBy, isLate]) => ({
    name,
    value: isFinished ? countDecoded(runScan({ user: config.user, sortedBy, isLate })) : 0,
    isCurrent: sortedBy === config.sortedBy && isLate === config.isLate,
  })),
);

describePicture(() => ({
  [isFinished ? 'Rows returned' : 'Rows that may still match']: scan.selected.length,
}));
</script>

<Stage height={330} hasLaneNames rightMargin={0.045}>
  {#snippet picture()}
    <rect class="query" width="100%" height="26" rx="4" />
    <text class="lane is-wide-only" x="-10" y="18" text-anchor="end">Query</text>
    <text class="sql" x="50%" y="18" text-anchor="middle">
      SELECT <tspan class={{ current: step === 'body' }}>body</tspan> WHERE
      <tspan class={{ current: step === 'user' }}>user = {config.user}</tspan>
      AND <tspan class={{ current: step === 'status' }}>status = 500</tspan>
    </text>
    <File {scan} previous={previous.state} />
    <text class="lane is-wide-only" x="-10" y="325" text-anchor="end">Result</text>
    {#if isFinished}
      {#each scan.selected as position (position)}
        <svg x={toPercent(locateRow(position))} y="294" overflow="visible">
          <path d="M0 0v9m-3-3 3 5 3-5z" />
        </svg>
      {/each}
      <text class="lane" x="50%" y="325" text-anchor="middle">
        {formatCount(scan.selected.length, 'row')} returned, {countDecoded(scan)} pages decoded
      </text>
    {:else}
      <text class="small" x="50%" y="325" text-anchor="middle">
        {formatCount(scan.selected.length, 'row')} may still match
      </text>
    {/if}
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Pages decoded by the whole query"
      {bars}
      format={(pages) => (isFinished ? String(pages) : '?')}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['card', 'not yet decoded'],
        ['active', 'this step'],
        ['calm', 'decoded'],
      ]}
    >
      <LegendItem meaning="skipped">
        <rect class="skipped" x="-7" y="-7" width="14" height="14" rx="3" />
      </LegendItem>
      <LegendItem meaning="row that passes" width={6}><path d="M0-7V7" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.query {
  fill: var(--card);
}
.current {
  fill: var(--active-ink);
  font-weight: 700;
  text-decoration: underline;
}
path {
  fill: var(--accent);
  stroke: var(--accent);
  stroke-width: 2;
}
.skipped {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 2 3;
}
@container (max-width: 559px) {
  /* The names of the lanes move above them, so that the pages get the whole width. */
  :global(.sheet.names):has(.query) {
    --names: 0px;
  }
  .sql {
    font-size: 12px;
  }
}
</style>
