<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import type { poolerEngine } from './engine.ts';
import { CLIENTS, type Client, getTimeout, type Session, type Statement } from './model.ts';

/** Clients on the left, PgBouncer's assignments in the middle, server connections on the right. */
const stage = getStage<typeof poolerEngine>();
const { frame, previous } = $derived(stage);
const { clients, servers, waiting, served } = $derived(frame.state);

const X = { client: 0.39, pooler: 0.415, poolerEnd: 0.615, server: 0.64 };
const [CLIENT_HEIGHT, SERVER_HEIGHT] = [85, 130];
const getClientTop = (i: number) => 24 + 90 * i;
const getServerTop = (i: number) => 24 + 135 * i;
const SHORT_SQL: Readonly<Record<Statement, string>> = {
  begin: 'BEGIN',
  commit: 'COMMIT',
  set: 'SET timeout 5s',
  local: 'SET LOCAL 9s',
  reset: 'RESET',
  show: 'SHOW',
  lock: 'Lock',
  unlock: 'Unlock',
};
const BUTTONS = [
  ['set', 'SET timeout'],
  ['show', 'SHOW timeout'],
  ['lock', 'Take lock'],
  ['unlock', 'Release lock'],
  ['begin', 'BEGIN'],
  ['local', 'SET LOCAL'],
  ['commit', 'COMMIT'],
  ['disconnect', 'Disconnect'],
] as const;
const MENUS = {
  mode: [
    'Pool mode',
    [
      ['transaction', 'Transaction'],
      ['session', 'Session'],
    ],
  ],
} as const;

/** Client for which the buttons act. It follows the run until the reader picks another. */
let selected = $derived(frame.action?.client ?? 0);
const hint = $derived.by(() => {
  if (waiting.includes(selected)) return `Client ${CLIENTS[selected]} is waiting for a connection.`;
  return clients[selected]!.isInTransaction
    ? 'BEGIN and Disconnect need a COMMIT first.'
    : 'SET LOCAL and COMMIT need a BEGIN first.';
});
const servedOn = $derived(served === null ? null : clients[served]!.last!.server);

/** PostgreSQL reports the absence of a timeout as 0. */
const RESULT_WORDS: Readonly<Record<string, string>> = { 0: 'none', true: 'done', false: 'failed' };
const formatResult = (result: string) => RESULT_WORDS[result] ?? result;

function describeExpectation({ expected }: Client): string {
  const timeout = getTimeout(expected);
  if (expected.locks > 0)
    return timeout === '0' ? 'relies on the lock' : `expects ${timeout} and lock`;
  return timeout === '0' ? 'expects no timeout' : `expects ${timeout} timeout`;
}

const describeLocks = ({ locks }: Session) => ['no', 'yes'][locks] ?? `${locks}×`;

function describeUse(server: number): string {
  const owner = clients.findIndex((client) => client.server === server);
  if (owner >= 0) return `held by client ${CLIENTS[owner]}`;
  return servedOn === server ? 'used, then released' : 'idle';
}

function describeLast({ last }: Client): string {
  if (!last) return 'none';
  const result = last.result === null ? '' : `: ${formatResult(last.result)}`;
  return `${SHORT_SQL[last.statement]}${result}${last.isWrong ? ', unexpected' : ''}`;
}
describePicture(() => ({
  Clients: [
    ['Client', 'State', 'Last statement', 'Expectation'],
    ...clients.map((client, i) => [
      CLIENTS[i],
      waiting.includes(i) ? 'waits' : client.isInTransaction ? 'in a transaction' : 'idle',
      describeLast(client),
      describeExpectation(client),
    ]),
  ],
  'Server connections': [
    ['Connection', 'Use', 'Statement timeout', 'Holds the advisory lock'],
    ...servers.map((session, i) => [
      i + 1,
      describeUse(i),
      formatResult(getTimeout(session)),
      describeLocks(session),
    ]),
  ],
}));
</script>

<Stage height={291} panelWidth={360} isPanelBrief>
  {#snippet picture()}
    <g class="heading">
      <text x={toPercent(X.client / 2)} y="15">Clients</text>
      <text x={toPercent((X.pooler + X.poolerEnd) / 2)} y="15">PgBouncer</text>
      <text x={toPercent((X.server + 1) / 2)} y="15">PostgreSQL</text>
    </g>
    <rect
      class="well"
      x={toPercent(X.pooler)}
      y="24"
      width={toPercent(X.poolerEnd - X.pooler)}
      height="265"
      rx="6"
    />
    {#each clients as client, i (i)}
      {const { last, server } = $derived(client)}
      {const top = $derived(getClientTop(i))}
      {const middle = $derived(top + CLIENT_HEIGHT / 2)}
      {const target = $derived(server ?? (served === i ? servedOn : null))}
      <line
        class="stub"
        x1={toPercent(X.client)}
        x2={toPercent(X.pooler)}
        y1={middle}
        y2={middle}
      />
      {#if target !== null}
        <line
          class={['link', { released: server === null }]}
          x1={toPercent(X.pooler)}
          x2={toPercent(X.poolerEnd)}
          y1={middle}
          y2={getServerTop(target) + SERVER_HEIGHT / 2}
        />
      {:else if waiting.includes(i)}
        <text class="line wrong" x={toPercent(X.pooler)} dx="8" y={middle + 5}>waits</text>
      {/if}
      <rect
        class={['card', { active: client !== previous.state.clients[i], failed: last?.isWrong }]}
        x="0.2%"
        y={top}
        width={toPercent(X.client)}
        height={CLIENT_HEIGHT}
        rx="5"
      />
      <g transform="translate(19 {top + 17})"><Machine width={20} isHeadOnly /></g>
      <text class="lane" x="36" y={top + 23}>
        Client {CLIENTS[i]}<tspan class="small is-wide-only" font-weight="400">
          {client.isInTransaction ? ' in a transaction' : ''}
        </tspan>
      </text>
      {#if last}
        <text class={['line', { wrong: last.isWrong }]} x="9" y={top + 52}>
          {SHORT_SQL[last.statement]}{#if last.statement === 'show'}<tspan class="is-wide-only">
              {' '}timeout
            </tspan>{/if}{last.result === null ? '' : ` → ${formatResult(last.result)}`}
          {last.isWrong ? '✕' : ''}
        </text>
      {:else}
        <text class="small" x="9" y={top + 52}>no statement yet</text>
      {/if}
      <text class="small" x="9" y={top + 75}>{describeExpectation(client)}</text>
    {/each}

    {#each servers as session, i (i)}
      {const top = $derived(getServerTop(i))}
      {const middle = $derived(top + SERVER_HEIGHT / 2)}
      {const x = $derived(toPercent(X.server))}
      <line class="stub" x1={toPercent(X.poolerEnd)} x2={x} y1={middle} y2={middle} />
      <rect
        class={['card', { active: servedOn === i }]}
        {x}
        y={top}
        width={toPercent(0.998 - X.server)}
        height={SERVER_HEIGHT}
        rx="5"
      />
      <text class="lane" {x} dx="8" y={top + 23}>Connection {i + 1}</text>
      <text class="small" data-shared-id="use {i}" {x} dx="8" y={top + 41}>{describeUse(i)}</text>
      {#each [getTimeout(session), describeLocks(session)] as value, row (row)}
        {const isSet = $derived(value !== '0' && value !== 'no')}
        {const y = $derived(top + 51 + 38 * row)}
        <rect class={['value', { set: isSet }]} x="65.5%" {y} width="33%" height="32" rx="4" />
        <text class={['key', { 'on-set': isSet }]} x="65.5%" dx="6" y={y + 21}>
          {#if row === 0}<tspan class="is-wide-only">statement_</tspan>timeout{:else}holds<tspan
              class="is-wide-only"
            >
              {' '}advisory
            </tspan> lock{/if}
        </text>
        <text class={['lane', { 'on-set': isSet }]} x="98.5%" dx="-6" y={y + 21} text-anchor="end">
          {formatResult(value)}
        </text>
      {/each}
    {/each}

    {#each clients as _, i (i)}
      <SharedElement
        name="client {i}"
        x={toPercent(X.pooler)}
        y={getClientTop(i) + CLIENT_HEIGHT / 2}
      >
        <circle r="4" />
      </SharedElement>
    {/each}
    {#if served !== null && servedOn !== null}
      {#key frame.index}
        <SharedElement
          name="statement {frame.index}"
          from="client {served}"
          x={toPercent(X.poolerEnd - 0.01)}
          y={getServerTop(servedOn) + SERVER_HEIGHT / 2}
        >
          <circle class="statement" r="11" />
          <text class="line on-statement" y="5" text-anchor="middle">{CLIENTS[served]}</text>
        </SharedElement>
      {/key}
    {/if}
  {/snippet}
  {#snippet panel()}
    <div class="by-hand">
      <Switch
        label="Send as client"
        options={CLIENTS.map((name, i) => [i, name] as const)}
        value={selected}
        onchange={(client) => (selected = client)}
      />
      <Moves
        actions={BUTTONS.map(([type, label]) => [{ type, client: selected }, label] as const)}
        columns={4}
      />
      <small>{hint}</small>
    </div>
    <ConfigMenus menus={MENUS} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['calm', 'session state'],
      ]}
    >
      <LegendItem meaning="connection held"><line class="link" x1="-9" x2="9" /></LegendItem>
      <LegendItem meaning="connection released">
        <line class="link released" x1="-9" x2="9" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 6px;
}
small {
  font-size: 13px;
}
/* With the hint, the figure would be higher than a phone's screen. */
@media (width < 560px) {
  div {
    gap: 1px;
  }
  small {
    display: none;
  }
}
.heading text {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.line {
  font-weight: 700;
}
.key {
  font-size: var(--stage-small);
}
.card {
  fill: var(--card);
  stroke: var(--edge);
}
.active {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2;
}
.failed {
  stroke: var(--danger);
  stroke-width: 2.5;
}
.value {
  fill: none;
  stroke: var(--rule);
}
.set {
  fill: var(--calm);
}
.on-set {
  fill: var(--on-calm);
}
.stub,
.link {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.released {
  stroke-dasharray: 4 4;
}
circle {
  fill: var(--ink);
}
.statement {
  fill: var(--active);
  stroke: var(--active-line);
}
.on-statement {
  fill: var(--on-active);
}
</style>
