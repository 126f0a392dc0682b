<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { canContain, GROUP_ROWS, listRanges, PAGE_ROWS, type Scan } from './model.ts';
import {
  GROUP_WIDTH,
  listColumns,
  listFilters,
  locatePage,
  locateRow,
  PAGE_WIDTH,
  STRIPS,
} from './view.ts';

/** Row groups side by side, with a strip of pages per column and a strip of rows per filter. */
const { scan, previous }: { scan: Scan; previous: Scan } = $props();
const step = $derived(scan.done.at(-1));

const [TOP, HEIGHT] = [32, 267];
const placePage = (page: number) => ({
  x: toPercent(locatePage(page) + 0.002),
  width: toPercent(PAGE_WIDTH - 0.004),
  rx: 3,
});

describePicture(() => ({
  'Row groups':
    step &&
    listRanges(scan.rows, GROUP_ROWS).map(
      (range) =>
        `users ${range.min} to ${range.max}${scan.done.includes('groups') && !canContain(range, scan.config.user) ? ', skipped' : ''}`,
    ),
  'Pages of each column': [
    ['Column', 'Decoded', 'Skipped', 'Not yet decoded'],
    ...listColumns(scan, previous).map(({ name, pages }) => {
      const [skipped, pending] = ['skipped', 'pending'].map(
        (state) => pages.filter((each) => each === state).length,
      );
      return [name, pages.length - skipped! - pending!, skipped, pending];
    }),
  ],
}));
</script>

{#snippet laneName(lane: { title: string; note: string; y: number; height: number })}
  {const middle = $derived(lane.y + lane.height / 2)}
  <g class="is-wide-only" text-anchor="end">
    <text class="name" x="-10" y={middle - 3}>{lane.title}</text>
    <text class="small" x="-10" y={middle + 12}>{lane.note}</text>
  </g>
  <text class="small narrow" x="3" y={lane.y - 4}>
    <tspan class="name">{lane.title}:</tspan>
    {lane.note}
  </text>
{/snippet}

{#each listRanges(scan.rows, GROUP_ROWS) as range, group (group)}
  {const x = $derived(toPercent((group + 0.5) * GROUP_WIDTH))}
  {const isPruned = $derived(scan.done.includes('groups') && !canContain(range, scan.config.user))}
  {const box = $derived({
    x: toPercent(group * GROUP_WIDTH + 0.003),
    width: toPercent(GROUP_WIDTH - 0.006),
  })}
  <rect class="well" {...box} y={TOP} height={HEIGHT} rx="4" />
  {#if step === 'groups'}<rect class="checked" {...box} y={TOP} height="39" rx="4" />{/if}
  <text class="name" {x} y={TOP + 16} text-anchor="middle">
    <tspan class="is-wide-only">Row group</tspan><tspan class="narrow">Group</tspan>
    {group + 1}
  </text>
  {#if step}
    <text class="small" {x} y={TOP + 33} text-anchor="middle">
      <tspan class={{ struck: isPruned }}>{isPruned ? '' : 'user '}{range.min}–{range.max}</tspan>
      {#if isPruned}<tspan class="is-wide-only">skipped</tspan>{/if}
    </text>
  {/if}
{/each}

{#each listColumns(scan, previous) as column (column.name)}
  {@render laneName(column)}
  {#each column.pages as state, page (page)}
    <rect
      class={[
        'page',
        state,
        { checked: step === 'pages' && column.name === 'user' && state === 'pending' },
      ]}
      data-shared-id="{column.name} {page}"
      {...placePage(page)}
      y={column.y}
      height={column.height}
    />
    {#if column.name === 'user' && step}
      {const { min, max } = $derived(listRanges(scan.rows, PAGE_ROWS)[page]!)}
      {const x = $derived(toPercent(locatePage(page) + PAGE_WIDTH / 2))}
      <g class="range on-{state}">
        <text class="inline" {x} y={STRIPS.user.y + 20}>{min === max ? min : `${min}–${max}`}</text>
        <text class="stacked" {x} y={STRIPS.user.y + 13}>{min}</text>
        <text class="stacked" {x} y={STRIPS.user.y + 28}>{max}</text>
      </g>
    {/if}
  {/each}
{/each}

{#each listFilters(scan) as filter (filter.note)}
  {const { y, height } = $derived(filter)}
  <g class="filter">{@render laneName(filter)}</g>
  <rect class="track" {y} width="100%" {height} rx={height / 2} />
  {#each filter.rows as position (position)}
    {const x = $derived(toPercent(locateRow(position)))}
    <line class="match" x1={x} x2={x} y1={y} y2={y + height} />
    <line class="is-wide-only" x1={x} x2={x} y1={y} y2={filter.nextY} />
  {/each}
{/each}

<svg class="is-wide-only" x="100%" y={TOP} overflow="visible">
  <rect
    class={['page', { pending: !step, active: step === 'footer', decoded: scan.done.length > 1 }]}
    x="3"
    width="24"
    height={HEIGHT}
    rx="4"
  />
  <text
    class={['footer', { 'on-active': step === 'footer', 'on-decoded': scan.done.length > 1 }]}
    transform="translate(11 {HEIGHT / 2}) rotate(90)"
  >
    Footer: the ranges of user IDs
  </text>
</svg>

<style>
.name {
  fill: var(--ink);
  font-size: 14px;
  font-weight: 700;
}
@container (width < 560px) {
  .struck {
    text-decoration: line-through;
  }
}
.page {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.pending {
  fill: var(--card);
  stroke-width: 1.25;
}
.skipped {
  fill: none;
  stroke-dasharray: 2 3;
}
.decoded {
  fill: var(--calm);
}
.active {
  fill: var(--active);
}
.checked {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.on-active {
  --text: var(--on-active);
}
.on-decoded {
  --text: var(--on-calm);
}
.range text,
.footer {
  fill: var(--text, var(--ink));
  font-size: 12px;
  text-anchor: middle;
}
.footer {
  font-size: var(--stage-small);
  font-weight: 700;
}
.track {
  fill: var(--tint);
  stroke: var(--accent);
}
.filter .name,
.filter text.small {
  fill: var(--accent);
  font-style: italic;
  font-weight: 400;
}
line {
  stroke: var(--accent);
}
.match {
  stroke-width: 2.5;
}
@container (min-width: 560px) {
  .narrow {
    display: none;
  }
}
@container (width < 690px) {
  .inline {
    display: none;
  }
}
@container (width >= 690px) {
  .stacked {
    display: none;
  }
}
</style>
