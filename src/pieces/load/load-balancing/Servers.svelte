<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import QueueRow from '#drawing/QueueRow.svelte';
import {
  type BalancerState,
  countFailures,
  formatTime,
  getFrameTime,
  isFailingAt,
  observe,
  POLICY_NAMES,
  START_MS,
} from './engine.ts';
import { MEAN_WORK_MS, REQUESTS_PER_SECOND, type Request, SERVERS } from './model.ts';

/** The balancer, its counts and the eight servers at any instant. */
const { state: current, now }: { state: BalancerState; now: number } = $props();

const TOP = 42;
const PITCH = 35;
const CELLS = 12;
/** Horizontal positions, as fractions of the picture's width. */
const X = {
  balancer: 0.07,
  seen: 0.17,
  wire: 0.335,
  overflow: 0.495,
  queue: 0.59,
  head: 0.85,
  server: 0.89,
};
const BALANCER_Y = TOP + (PITCH * SERVERS) / 2;
/** Simulated times for which a request is drawn in flight, and in which a queue advances. */
const FLIGHT_MS = 55;
const ADVANCE_MS = 14;

/** Every flight ends by the next frame, so that a still picture has all requests in their queues. */
const getLanding = (at: number) => Math.min(at + FLIGHT_MS, getFrameTime(at));
const hasLanded = (at: number) => at < START_MS || getLanding(at) <= now;
const getY = (server: number) => TOP + PITCH * (server + 0.5);
const { queues, seen, copiedAt, sent, balancer } = $derived(observe(current, now));
const latest = $derived(sent.at(-1));
const { requests } = $derived(current.run);
const flying = $derived(requests.filter(({ at }) => at <= now && !hasLanded(at)));
const isLeast = $derived(current.config.policy === 'least');
const isFailing = $derived(isFailingAt(current, now));
const { failed } = $derived(countFailures(current, now));

/** Lists the requests that a queue shows. Its “+n” also counts those in flight, to match the total. */
function listLanded(server: number): readonly Request[] {
  const landed = queues[server]!.filter(({ at }) => hasLanded(at));
  return landed.length > CELLS ? queues[server]! : landed;
}

/** Returns the position on the curve to the server's row, and then along the row to its queue. */
function locateFlight({ at, server }: Request) {
  const landing = getLanding(at);
  const ahead = requests.filter((r) => r.server === server && r.at < at && r.endedAt > landing);
  const tail =
    ahead.length >= CELLS
      ? X.overflow
      : X.head - ((X.head - X.queue) * (ahead.length + 0.5)) / CELLS;
  const x = scaleLinear([at, landing], [X.balancer, tail])(now);
  const t = Math.min(1, (x - X.balancer) / (X.seen - X.balancer));
  return { x, y: BALANCER_Y + (getY(server) - BALANCER_Y) * t * t * (3 - 2 * t) };
}

function getLag([head]: readonly Request[]): number {
  if (!head || head.startedAt < head.at + FLIGHT_MS) return 0;
  // The queue has finished advancing by the next frame, so that a still picture has no gap.
  const duration = Math.min(ADVANCE_MS, getFrameTime(head.startedAt) - head.startedAt);
  return Math.max(0, 1 - (now - head.startedAt) / duration);
}

describePicture(() => ({
  'Latest pick': latest && `server ${latest.server + 1}`,
  'Failed requests on server 1': isFailing && failed,
  Servers: [
    ['Server', 'Active requests', 'Count that the balancer sees'],
    ...queues.map(({ length }, i) => [i + 1, length, seen?.[i] ?? 'not used']),
  ],
}));
</script>

<svg
  x={toPercent(X.balancer)}
  width={toPercent(X.seen - X.balancer)}
  height="100"
  viewBox="0 0 3 100"
  preserveAspectRatio="none"
  overflow="visible"
>
  {#each queues as _, i (i)}
    <path
      class={['route', { chosen: latest?.server === i }]}
      d="M0 {BALANCER_Y}C1 {BALANCER_Y} 2 {getY(i)} 3 {getY(i)}"
    />
  {/each}
</svg>
{#each queues as queue, i (i)}
  {const y = $derived(getY(i))}
  {const landed = $derived(listLanded(i))}
  {const received = $derived(sent.filter(({ server }) => server === i).length)}
  {const tip = $derived(toPercent(landed.length > CELLS ? X.overflow : X.queue))}
  {const isChosen = $derived(latest?.server === i)}
  <line class={['route', { chosen: isChosen }]} x1={toPercent(X.seen)} x2={tip} y1={y} y2={y} />
  {#if received > 0}
    <svg x={tip} {y} overflow="visible">
      <path class={['tip', { latest: isChosen }]} d="M1 0l-9-5v10z" />
    </svg>
    <text class={isChosen ? 'heading' : 'small'} x={toPercent(X.wire + 0.016)} y={y - 7}>
      {received} sent
    </text>
  {/if}
  <QueueRow
    title={null}
    items={landed.map(() => ({}))}
    left={X.queue}
    right={X.head}
    y={y - 13}
    height={26}
    capacity={CELLS}
    lag={getLag(landed)}
  />
  <svg x={toPercent(X.server)} {y} overflow="visible">
    <rect
      class={['server', { broken: i === 0 && isFailing }]}
      x="-12"
      y="-16"
      width="24"
      height="32"
      rx="3"
    />
    {#each [-6, 3] as x (x)}
      <rect class="eye" x={x - (queue.length > 0 ? 2 : 0)} y="-12" width="3" height="6" rx="1" />
    {/each}
    <rect class="eye" x="-9" y="-3" width="18" height="1.5" />
    <text class="number" y="12.5">{i + 1}</text>
  </svg>
  <text
    class={[queue.length > 0 ? 'strong' : 'small', { wrong: queue.length > CELLS }]}
    x="100%"
    y={y + 5}
    text-anchor="end"
  >
    {queue.length || 'idle'}
  </text>
{/each}
{#each flying as request (request.at)}
  {const { x, y } = $derived(locateFlight(request))}
  <circle class={{ failing: request.isFailed }} cx={toPercent(x)} cy={y} r="7" />
{/each}
{#if isFailing && failed > 0 && listLanded(0).length === 0}
  <rect
    class="counts"
    x={toPercent(X.queue)}
    y={getY(0) - 13}
    width={toPercent(X.head - X.queue)}
    height="26"
    rx="3"
  />
  <text class="note wrong" x={toPercent((X.queue + X.head) / 2)} y={getY(0) + 5}>
    ✕ {failed} failed<tspan class="is-wide-only">{' '}in 1 ms each</tspan>
  </text>
{/if}

{#if seen}
  <rect
    class="counts"
    x={toPercent(X.seen - 0.012)}
    width={toPercent(X.wire - X.seen + 0.022)}
    height={TOP + PITCH * SERVERS + 2}
    rx="4"
  />
  {const centre = $derived(toPercent((X.seen + X.wire) / 2))}
  <text class="heading" x={centre} y="17" text-anchor="middle">
    {copiedAt !== null ? 'Copied' : balancer ? 'Own' : 'Live'}<tspan class="is-wide-only">
      {' '}count
    </tspan>
  </text>
  <text class="small" x={centre} y="34" text-anchor="middle">
    {copiedAt === null ? 'now' : `at ${formatTime(copiedAt)}`}
  </text>
  {#each seen as count, i (i)}
    {const isChosen = $derived(latest?.server === i)}
    <rect
      class={['count', { compared: latest?.candidates.includes(i), picked: isChosen }]}
      x={toPercent(X.seen - 0.005)}
      y={getY(i) - 14}
      width={toPercent(X.wire - X.seen + 0.01)}
      height="28"
      rx="4"
    />
    <text
      class={['label', { 'on-picked': isChosen }]}
      x={centre}
      y={getY(i) + 5}
      text-anchor="middle"
    >
      {count}{#if isLeast && isChosen}<tspan class="lowest" dx="4">lowest</tspan>{/if}
    </text>
  {/each}
{/if}

<svg x={toPercent(X.balancer)} y={BALANCER_Y} overflow="visible">
  <Machine width={42} gaze={[1, latest ? (2 * latest.server) / (SERVERS - 1) - 1 : 0]}>
    {#if balancer}<text class="heading" y="5" text-anchor="middle">{balancer}/8</text>{/if}
  </Machine>
  <g text-anchor="middle">
    <text class="heading" y="-64">Load</text>
    <text class="heading" y="-48">balancer</text>
  </g>
</svg>
{#each POLICY_NAMES[current.config.policy].split(' ') as word, line (word)}
  <text class="heading" y={17 + 17 * line}>{word}</text>
{/each}
<text class="heading" x={toPercent(X.head)} y="17" text-anchor="end">Active requests</text>
<text class="small" x={toPercent(X.head)} y="34" text-anchor="end">
  <tspan class="is-wide-only">one cell each,{' '}</tspan>oldest on the right
</text>
<text class="heading" x="100%" y="17" text-anchor="end">Actual</text>
<text class="small" x="100%" y="34" text-anchor="end">
  <tspan class="is-wide-only">at{' '}</tspan>{formatTime(Math.round(now / 50) * 50)}
</text>
<text class="small" x="100%" y="341" text-anchor="end">
  About {REQUESTS_PER_SECOND} requests arrive per second.
  <tspan class="is-wide-only">A server finishes about {1000 / MEAN_WORK_MS} per second.</tspan>
</text>

<style>
.route {
  fill: none;
  stroke: var(--rule);
  stroke-width: 1.5;
  vector-effect: non-scaling-stroke;
}
.chosen {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.tip {
  fill: var(--soft);
}
.latest {
  fill: var(--ink);
}
.lowest {
  font-size: var(--stage-small);
}
circle,
.count.picked {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
.failing,
.server.broken {
  fill: var(--danger);
}
.counts {
  fill: var(--card);
}
.count {
  fill: none;
}
.compared {
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
.picked {
  stroke-dasharray: none;
}
.on-picked {
  fill: var(--on-active);
  font-weight: 700;
}
.server {
  fill: var(--tile);
}
.eye,
.number {
  fill: var(--eye);
}
.number,
.note {
  font-size: var(--stage-small);
  font-weight: 700;
}
.number,
.note {
  text-anchor: middle;
}
</style>
