<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { capitalize, formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  countWaiting,
  FULL_BATCH,
  formatOperation,
  formatTime,
  getThroughput,
  type ledgerEngine,
  OPERATIONS,
} from './engine.ts';
import { getAvailable, sumPending } from './ledger.ts';

/** One lane per request, above the account's balance. */
const stage = getStage<typeof ledgerEngine>();
const { frame } = $derived(stage);
const { config, now, account, requests, results, collected } = $derived(frame.state);
const hasPayments = $derived(config.clients > 0);

const MIN_LANES = 4;
const LANES = { y: 24, height: 184 };
const COMMIT_MS = 2;
const RESERVATION_TONES = { pending: 'b', posted: 'b', voided: 'plain', expired: 'plain' } as const;
const LIMITS = [
  [1, 'row lock'],
  [2, 'batches of 2'],
  [4, 'batches of 4'],
  [FULL_BATCH, 'batches of 8'],
] as const;
const MENUS = {
  clients: ['Clients', ([2, 4, 8] as const).map((count) => [count, String(count)] as const)],
  limit: ['Method', LIMITS],
} as const;
const SUBMIT = OPERATIONS.map(
  (each, operation) => [{ type: 'submit', operation }, capitalize(formatOperation(each))] as const,
);
const COMMIT = [{ type: 'commit' }, 'Commit'] as const;
const EXPIRE = [{ type: 'expire' }, 'Time out'] as const;

const laneCount = $derived(Math.max(MIN_LANES, requests.length));
/** The axis has room for one commit per lane, in whole milliseconds. */
const ticks = $derived(laneCount > MIN_LANES ? [0, 4, 8, 12, 16] : [0, 2, 4, 6, 8]);
const scale = $derived(
  scaleLinear([0, ticks.at(-1)!], [hasPayments ? 0.18 : 0.27, hasPayments ? 0.82 : 0.79]),
);
const [plotLeft] = $derived(scale.range() as [number, number]);

const pitch = $derived(LANES.height / laneCount);
const getCommitBox = (from: number, firstLane: number, lanes: number) => ({
  x: toPercent(scale(from)),
  width: toPercent(scale(COMMIT_MS) - plotLeft),
  y: LANES.y + firstLane * pitch,
  height: lanes * pitch - 3,
});

/** Returns the colour of a committed request's bar, and the word for its present state. */
function getStatus(index: number) {
  if (results[index]!.result !== 'created') return { tone: 'lost', note: 'rejected' } as const;
  const { status } = account.reservations.find(({ id }) => id === index) ?? {};
  if (status)
    return { tone: RESERVATION_TONES[status], note: status === 'pending' ? 'reserved' : status };
  return requests[index]!.request.kind === 'void'
    ? ({ tone: 'plain', note: 'done' } as const)
    : ({ tone: 'done', note: 'paid' } as const);
}

function getLane(index: number) {
  const { request, at } = requests[index] ?? {};
  if (!request || at === undefined) return { name: '', bars: [] };
  const name = hasPayments ? `client ${index + 1}` : formatOperation(request);
  const commit = results[index];
  const wait = { from: at / 1000, to: (commit?.from ?? now) / 1000, tone: 'hatched' } as const;
  if (!commit)
    return {
      name,
      note: index < results.length + collected ? 'in batch' : 'waiting',
      bars: [wait],
    };
  const { tone, note } = getStatus(index);
  return {
    name,
    note: hasPayments ? formatTime(commit.to - at) : note,
    isNoteWrong: tone === 'lost',
    bars: [wait, { from: commit.from / 1000, to: commit.to / 1000, tone } as const],
  };
}

const comparesLock = $derived(hasPayments && config.limit > 1);
const reservedUpTo = $derived(account.posted + sumPending(account));
const balance = $derived(
  (
    [
      { from: 0, to: account.posted, tone: 'done', text: 'paid' },
      { from: account.posted, to: reservedUpTo, tone: 'b', text: 'reserved' },
      { from: reservedUpTo, to: account.credits, tone: 'plain', text: 'available' },
    ] as const
  )
    .filter(({ from, to }) => from < to)
    .map((bar) => ({ ...bar, labelId: `balance ${bar.text}` })),
);

describePicture(() => ({
  Account: `$${account.posted} paid, $${sumPending(account)} reserved, $${getAvailable(account)} available`,
}));
</script>

<Stage height={308} panelWidth={340}>
  {#snippet picture()}
    <text class="lane" y="14">
      {hasPayments ? 'Each client pays $10' : 'Requests'}
    </text>
    <text class="small" x="100%" y="14" text-anchor="end">
      {hasPayments ? 'latency' : 'status'}
    </text>
    <Gantt
      title="Requests, with times in ms"
      lanes={Array.from({ length: laneCount }, (_, i) => getLane(i))}
      {scale}
      {...LANES}
      now={now / 1000}
    />
    {#if comparesLock}
      {#each { length: config.clients }, i (i)}
        <rect class="with-lock" {...getCommitBox(i * COMMIT_MS, i, 1)} />
      {/each}
    {/if}
    {#if collected > 0}
      <rect class="batch" {...getCommitBox(now / 1000, results.length, collected)} rx="2" />
    {/if}
    <Axis
      scale={toPercentScale(scale)}
      y={210}
      {ticks}
      title="time in milliseconds"
      format={String}
    />

    <text class="lane" y="268">
      Account<tspan class="small is-wide-only" font-weight="400">{' '}$100 at the start</tspan>
    </text>
    <text class="small" x="100%" y="268" text-anchor="end">
      {sumPending(account) > 0 ? `$${sumPending(account)} reserved` : `$${account.posted} paid`}, ${getAvailable(
        account,
      )} available
    </text>
    <Gantt
      title={null}
      lanes={[{ name: '', bars: balance }]}
      scale={scaleLinear([0, account.credits], [0.002, 0.998])}
      y={276}
      height={34}
    />
  {/snippet}
  {#snippet panel()}
    {#if hasPayments}
      <ConfigMenus menus={MENUS} />
      <CompareBars
        title="Transfers per second, {config.clients} clients"
        bars={LIMITS.map(([limit, name]) => ({
          name,
          value: getThroughput(config.clients, limit),
          isCurrent: limit === config.limit,
        }))}
        max={getThroughput(8, FULL_BATCH)}
        format={(rate) => formatInteger(Number(rate.toPrecision(2)))}
        isPending={countWaiting(frame.state) > 0}
        isCompact
      />
    {:else}
      <Moves actions={[...SUBMIT, EXPIRE, COMMIT]} columns={2} />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={hasPayments
        ? [['fresh', 'paid']]
        : [
            ['fresh', 'paid'],
            ['pink', 'reserved'],
            ['danger', 'rejected'],
          ]}
    >
      <LegendItem meaning="waiting"><line x1="-9" x2="9" /></LegendItem>
      {#if comparesLock}
        <LegendItem meaning="batch">
          <rect class="batch" x="-7" y="-7" width="14" height="14" rx="3" />
        </LegendItem>
        <LegendItem meaning="row lock">
          <rect class="with-lock" x="-8" y="-6" width="16" height="12" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>

<style>
.with-lock {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.batch {
  fill: var(--active);
  stroke: var(--edge);
}
line {
  stroke: var(--danger);
  stroke-width: 10;
  stroke-dasharray: 1.5 2.5;
}
</style>
