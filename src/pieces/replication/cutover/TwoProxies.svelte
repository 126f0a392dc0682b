<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { DATABASES } from './geometry.ts';
import { isRejected, PROXY_NAMES, type RouteState } from './routes.ts';

/** Two proxies beside the shared route, their requests, and the old database's fence. */
const { now, before }: { now: RouteState; before: RouteState } = $props();

const PLACES = [
  { centre: 0.31, queueLeft: 0.003 },
  { centre: 0.69, queueLeft: 0.767 },
] as const;
const Y = { start: 62, fence: 108, end: 122 };
/** Position of a request along its route, beyond the point where two routes cross. */
const REQUEST_SHARE = 0.62;

const proxies = $derived(
  now.proxies.map((proxy, i) => {
    const { centre, queueLeft } = PLACES[i]!;
    const target = DATABASES[proxy.version - 1]!.centre;
    const isRefused = isRejected(now, proxy);
    const end = isRefused ? Y.fence : Y.end;
    const hasSent = now.seconds > before.seconds || proxy.held < before.proxies[i]!.held;
    return {
      ...proxy,
      name: `Proxy ${PROXY_NAMES[i]}`,
      centre,
      queueLeft,
      target,
      end,
      isRefused,
      hasSent,
      requestX: centre + (target - centre) * REQUEST_SHARE,
      requestY: Y.start + (end - Y.start) * REQUEST_SHARE,
      status: proxy.isPaused ? 'paused' : isRefused ? 'to retry' : 'queue',
    };
  }),
);

describePicture(() => ({
  Route: now.isSwitched ? 'v2, the new database' : 'v1, the old database',
  Fence: now.isFenced && 'The old database rejects route v1.',
  Proxies: [
    ['Proxy', 'Route', 'Writes held'],
    ...proxies.map(({ name, version, held, status }) => [
      name,
      `v${version}`,
      `${held} (${status})`,
    ]),
  ],
}));
</script>

<text class="lane" x="50%" y="16" text-anchor="middle">Route</text>
<DataCell
  name="route"
  left={0.395}
  width={0.21}
  y={28}
  tone={now.isSwitched === before.isSwitched ? 'plain' : 'active'}
  text={now.isSwitched ? 'v2: new' : 'v1: old'}
/>
{#each proxies as { name, centre, queueLeft, target, end, held, status, isPaused } (name)}
  <line
    class={{ paused: isPaused }}
    x1={toPercent(centre)}
    y1={Y.start}
    x2={toPercent(target)}
    y2={end}
  />
  <text class="lane" x={toPercent(centre)} y="16" text-anchor="middle">{name}</text>
  <SharedElement {name} x={toPercent(centre)} y={44}>
    <Machine width={36} isHeadOnly />
  </SharedElement>
  <DataCell
    name="{name} queue"
    left={queueLeft}
    width={0.23}
    y={22}
    height={44}
    tone={held > 0 || isPaused ? 'active' : 'empty'}
    heading={status}
    text={held > 0 ? `${held} writes` : 'empty'}
  />
{/each}
{#each proxies as { name, version, requestX, requestY, hasSent, isPaused, isRefused } (name)}
  {#if !isPaused}
    <!-- A new ID for each batch of writes makes its label travel from the proxy. -->
    {#key `${now.seconds} ${version}`}
      <SharedElement
        name="{name} v{version} {now.seconds}"
        from={name}
        x={toPercent(requestX)}
        y={requestY}
      >
        <g class={['request', { sent: hasSent, refused: isRefused }]}>
          <rect x="-20" y="-11" width="40" height="22" rx="11" />
          <text y="4.5">{isRefused ? '✕ ' : ''}v{version}</text>
        </g>
      </SharedElement>
    {/key}
  {/if}
{/each}
{#if now.isFenced}
  <rect class="wall" data-shared-id="fence" x="0.3%" y={Y.fence} width="38.2%" height="6" rx="2" />
  <text class="small bold" x="0.3%" y={Y.fence + 22}>fence:</text>
  <text class="small bold" x="0.3%" y={Y.fence + 37}>v2 only</text>
{/if}

<style>
line {
  stroke: var(--accent);
  stroke-width: 4;
}
.paused {
  stroke-dasharray: 4 6;
}
.request rect {
  fill: var(--request-fill, var(--card));
  stroke: var(--edge);
}
.request text {
  fill: var(--request-ink, var(--ink));
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
.sent {
  --request-fill: var(--active);
  --request-ink: var(--on-active);
}
.refused {
  --request-fill: var(--card);
  --request-ink: var(--danger-ink);
}
</style>
