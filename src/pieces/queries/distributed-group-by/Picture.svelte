<script lang="ts">
import { formatCount } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import Bars from './Bars.svelte';
import { formatEntry, type groupByEngine, isAnswerWrong } from './engine.ts';
import {
  type Count,
  getOwner,
  getReceived,
  getTrueCounts,
  hasShuffle,
  KEYS,
  MERGE_LIMIT,
  type Query,
  ROWS,
} from './model.ts';
import Plan from './Plan.svelte';
import SortedLists from './SortedLists.svelte';

/** Three workers with their rows and counts, above the coordinator. */
const stage = getStage<typeof groupByEngine>();
const { frame, previous } = $derived(stage);
const query = $derived(frame.state);

const [WIDTH, PITCH] = [0.322, 0.337];
const isSharded = $derived(query.config.strategy === 'sharded');
const isMerging = $derived(query.config.strategy === 'merge');
const isSorted = $derived(
  isMerging && query.workers.some(({ stage }) => stage === 'sorted' || stage === 'sent'),
);
/** Length of a bar for a count of 1, as a fraction of the picture. */
const unit = $derived(hasShuffle(query.config) || isSharded ? 0.015 : 0.034);
const MENUS = {
  rareKeys: [
    'Extra rare keys',
    [
      [0, 'none'],
      [20, '20 per worker'],
    ],
  ],
} as const;

const countRare = (counts: readonly Count[]) =>
  counts.filter(({ key }) => key >= KEYS.length).length;

/** Worker that has just moved its counts to the other workers. */
const sender = $derived(frame.action?.type === 'exchange' ? frame.action.worker : null);
const describeCounts = (counts: readonly Count[]) =>
  counts.length === 1 ? formatEntry(counts[0]!) : formatCount(counts.length, 'count');

function describeRare(worker: number): string {
  const { counts } = query.workers[worker]!;
  if (isSorted)
    return counts.length > MERGE_LIMIT ? `+ ${counts.length - MERGE_LIMIT} more keys` : '';
  const rare = countRare(counts);
  return rare > 0 ? `+ ${rare} rare keys` : '';
}

const describeOwner = (worker: number): string =>
  `${isSharded ? 'Stores' : 'Owns'} ${KEYS.filter((_, key) => getOwner(key) === worker).join(' and ')}`;
const isShuffled = $derived(query.workers.every(({ stage }) => stage !== 'counted'));

const listTraffic = (state: Query) =>
  [
    ['Counts sent between workers', String(state.moved)],
    ['Counts sent to coordinator', String(state.workers.flatMap(({ sent }) => sent).length)],
    ['Keys held by coordinator', String(getReceived(state).length)],
  ] as const;

const listCounts = (counts: readonly Count[]): readonly number[] =>
  KEYS.map((_, key) => counts.find((each) => each.key === key)?.count ?? 0);
describePicture(() => ({
  Answer:
    !isMerging &&
    query.answer &&
    `${formatEntry(query.answer)}, ${isAnswerWrong(query) ? 'wrong' : 'correct'}`,
  'Counts by key': [
    ['Holder', ...KEYS],
    ...query.workers.map(({ counts }, i) => [`Worker ${i + 1}`, ...listCounts(counts)]),
    ['Coordinator', ...listCounts(getReceived(query))],
  ],
}));
</script>

<Stage height={316} panelWidth={310}>
  {#snippet picture()}
    {#each query.workers as { counts, sent }, i (i)}
      {const left = $derived(0.002 + PITCH * i)}
      {const x = $derived(toPercent(left))}
      <rect class="card" {x} y="1" width={toPercent(WIDTH)} height="160" rx="5" />
      <SharedElement name="worker {i}" {x} y={16}>
        <g transform="translate(15 0)"><Machine width={18} isHeadOnly /></g>
        <text class="lane" x="28" y="5">Worker {i + 1}</text>
      </SharedElement>
      <text class="small" {x} dx="6" y="44">
        {#if query.moved > 0 || isSharded}
          {describeOwner(i)}
        {:else}
          <tspan class="is-wide-only">{'Rows: '}</tspan><tspan class="rows">{ROWS[i]}</tspan>
        {/if}
      </text>
      <text class="small" {x} dx="6" y="62">
        {isSorted ? 'Sorted totals' : 'Counts'}{#if query.moved > 0 && !isSorted}<tspan
            class="is-wide-only"
          >
            {isShuffled ? ' after the shuffle' : ' during the shuffle'}
          </tspan>{/if}
      </text>
      {#if !isSorted}
        <Bars
          name="worker {i}"
          {left}
          {unit}
          y={68}
          {counts}
          previous={frame.action?.type === 'aggregate' ? counts : previous.state.workers[i]!.counts}
        />
      {/if}
      <text class="small" data-shared-id="rare keys {i}" {x} dx="6" y="154">{describeRare(i)}</text>
      {#if sender === null}
        <svg x={toPercent(left + 0.035)} y="164" overflow="visible">
          <path d="M0 0v28m-5-7 5 7 5-7" />
        </svg>
      {:else if i !== sender}
        {const moved = $derived(
          previous.state.workers[sender]!.counts.filter(({ key }) => getOwner(key) === i),
        )}
        {const [from, to] = $derived([sender, i].map((each) => toPercent(PITCH * each + 0.035)))}
        {#if moved.length > 0}
          <line x1={from} x2={from} y1="162" y2="188" />
          <line x1={from} x2={to} y1="188" y2="188" />
          <svg x={to} y="188" overflow="visible"><path d="M0 0v-24m-5 7 5-7 5 7" /></svg>
          <text class="sent" data-shared-id="shuffled {sender} {i}" x={to} dx="9" y="181">
            {describeCounts(moved)}
          </text>
        {/if}
      {/if}
      {#if sent.length > 0}
        <SharedElement name="result {i}" from="worker {i}" x={toPercent(left + 0.035)} y={183}>
          <text class="sent" x="9">
            {describeCounts(sent)}
          </text>
        </SharedElement>
      {/if}
    {/each}

    <rect class="card" x="0.2%" y="195" width="99.6%" height="120" rx="5" />
    <g transform="translate(16 210)"><Machine width={18} isHeadOnly /></g>
    <text class="lane" x="30" y="215">Coordinator</text>
    <text class="small" x="98%" y="215" text-anchor="end">
      {#if isMerging}merges the sorted lists{:else if isSharded}plans the query{:else if countRare(getReceived(query)) > 0}+
        {countRare(getReceived(query))} rare keys{:else}adds up the counts{/if}
    </text>
    {#if isSharded}<Plan {query} />{/if}
    {#if isMerging}
      <SortedLists {query} pitch={PITCH} />
    {:else}
      <Bars
        name="coordinator"
        left={0.002}
        {unit}
        y={224}
        counts={getReceived(query)}
        previous={getReceived(previous.state)}
        truth={isAnswerWrong(query) ? getTrueCounts(query) : []}
      />
      {#if query.answer}
        <text class={['answer', { wrong: isAnswerWrong(query) }]} x="8" y="309">
          Answer: {formatEntry(query.answer)}.
          {isAnswerWrong(query) ? 'Wrong: no worker sent d.' : 'Correct.'}
        </text>
      {:else}
        <text class="small" x="8" y="309">Query: which key has the most rows?</text>
      {/if}
    {/if}
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <StateTable rows={listTraffic(query)} previous={listTraffic(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', isMerging ? 'count (r: rare key)' : 'count'],
        ['active', 'just changed'],
      ]}
    >
      {#if isMerging}
        <LegendItem meaning="first in its list">
          <rect class="head" x="-8" y="-6" width="16" height="12" rx="3" />
        </LegendItem>
      {:else}
        <LegendItem meaning="true count">
          <rect class="truth" x="-8" y="-6" width="16" height="12" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
  stroke: var(--edge);
}
line,
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.rows {
  fill: var(--ink);
  font-family: var(--mono);
}
@container (min-width: 560px) {
  .rows {
    letter-spacing: 5px;
  }
}
.sent,
.answer {
  font-size: var(--stage-small);
  font-weight: 700;
}
text.answer {
  fill: var(--fresh-ink);
}
.head {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2.5;
}
.truth {
  fill: none;
  stroke: var(--ink);
  stroke-dasharray: 3 3;
}
</style>
