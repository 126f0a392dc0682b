<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { type EcmpState, getFate } from './engine.ts';
import { BACKENDS, BALANCER_NAMES, BALANCERS, getBackend } from './model.ts';

/** Router, balancers and backends from left to right, with the direct return path below them. */
const { network }: { network: EcmpState } = $props();
const { config, before, hops, packet, haveAllSent, isCrashed, isRouteRemoved } = $derived(network);

const X = { router: 0.06, left: 0.23, right: 0.76, backend: 0.91, edge: 0.995 };
const [ROUTER_Y, RETURN_Y] = [217, 336];
const getBalancerY = (balancer: number) => 133 + 42 * balancer;
const getBackendY = (backend: number) => 157 + 60 * backend;

const listConnections = (table: readonly number[], balancer: number) =>
  [...table.keys()].filter((connection) => table[connection] === balancer);

function describeTable(balancer: number): string {
  if (balancer === config.target && isCrashed) return 'crashed';
  if (balancer === config.target && isRouteRemoved) return 'route withdrawn';
  if (config.lookup === 'hash') return 'computes the backend';
  return listConnections(before, balancer)
    .map((connection) => `${connection + 1}→${BACKENDS[getBackend(connection)]}`)
    .join(', ');
}

function describeFailures(balancer: number): string {
  const failed = listConnections(hops, balancer).filter(
    (connection) =>
      getFate(network, connection) !== 'delivered' &&
      (haveAllSent || (packet?.connection === connection && packet.place === 'lost')),
  );
  if (failed.length === 0) return '';
  return `${failed.length} ${getFate(network, failed[0]!) === 'reset' ? 'reset' : 'lost'}`;
}

const followed = $derived.by(() => {
  if (!packet) return null;
  const backend = getBackend(packet.connection);
  const balancer = hops[packet.connection]!;
  const request = 'Packet: client → virtual IP';
  const atBalancer = {
    x: X.router + 0.75 * (X.left - X.router),
    y: ROUTER_Y + 0.75 * (getBalancerY(balancer) - ROUTER_Y),
    header: request,
  };
  const places = {
    balancer: atBalancer,
    lost: atBalancer,
    backend: {
      x: (X.right + X.backend) / 2,
      y: (getBalancerY(balancer) + getBackendY(backend)) / 2,
      header: `${request}, forwarded to backend ${BACKENDS[backend]}`,
    },
    reply: { x: X.router, y: RETURN_Y, header: 'Reply: virtual IP → client' },
  };
  return { ...packet, ...places[packet.place], backend, balancer };
});

describePicture(() => ({
  [`Packet of connection ${(followed?.connection ?? 0) + 1}`]:
    followed && (followed.place === 'lost' ? 'lost' : followed.header),
  'Balancers, with connection → backend': Array.from(
    { length: BALANCERS },
    (_, i) => `${BALANCER_NAMES[i]}: ${describeTable(i)}`,
  ),
}));
</script>

{#snippet link(from: number, fromY: number, to: number, toY: number, isUsed: boolean)}
  <line class={{ used: isUsed }} x1={toPercent(from)} y1={fromY} x2={toPercent(to)} y2={toY} />
{/snippet}

{#each BACKENDS as name, backend (name)}
  {const isUsed = $derived(followed?.place === 'reply' && followed.backend === backend)}
  {@render link(X.backend, getBackendY(backend), X.edge, getBackendY(backend), isUsed)}
  {@render link(X.edge, getBackendY(backend), X.edge, RETURN_Y, isUsed)}
{/each}
{@render link(X.edge, RETURN_Y, X.router, RETURN_Y, followed?.place === 'reply')}
{@render link(X.router, RETURN_Y, X.router, ROUTER_Y, followed?.place === 'reply')}
<text class="small halo" x="50%" y={RETURN_Y + 4} text-anchor="middle">
  ← replies (direct server return)
</text>

{#each { length: BALANCERS }, balancer (balancer)}
  {const y = $derived(getBalancerY(balancer))}
  {const isGone = $derived(balancer === config.target && (isCrashed || isRouteRemoved))}
  {const isOnPath = $derived(followed?.balancer === balancer && followed.place !== 'reply')}
  {#if !(isGone && isRouteRemoved)}
    {@render link(X.router, ROUTER_Y, X.left, y, isOnPath)}
  {/if}
  {#each isGone ? [] : BACKENDS as name, backend (name)}
    {const isUsed = $derived(
      isOnPath && followed?.place === 'backend' && followed.backend === backend,
    )}
    {@render link(X.right, y, X.backend, getBackendY(backend), isUsed)}
  {/each}
  <rect
    class={['box', { departed: isGone }]}
    x={toPercent(X.left)}
    y={y - 19}
    width={toPercent(X.right - X.left)}
    height="38"
    rx="4"
  />
  <svg x={toPercent(X.left)} {y} overflow="visible">
    <g transform="translate(13 -8)"><Machine width={14} isHeadOnly isSilent={isGone} /></g>
    <text class="heading" x="25" y="-3">Balancer {BALANCER_NAMES[balancer]}</text>
    <text class="small" x="6" y="14">
      {#if config.lookup === 'table' && !isGone}
        <tspan class="is-wide-only">Connection→backend:</tspan>
      {/if}
      {describeTable(balancer)}
    </text>
  </svg>
  {#if describeFailures(balancer)}<g data-shared-id="failures {balancer}">
      <text class="heading wrong" x={toPercent(X.right - 0.015)} y={y - 3} text-anchor="end">
        {describeFailures(balancer)}
      </text>
    </g>{/if}
{/each}

<text class="heading" x={toPercent(X.router)} y="130" text-anchor="middle">Clients</text>
{@render link(X.router, 136, X.router, ROUTER_Y - 52, followed !== null)}
<text class="heading" x={toPercent(X.router)} y={ROUTER_Y - 38} text-anchor="middle">Router</text>
<SharedElement name="router" x={toPercent(X.router)} y={ROUTER_Y}>
  <Machine width={30} />
</SharedElement>
<text class="heading" x="100%" y="124" text-anchor="end">Backends</text>
{#each BACKENDS as name, backend (name)}
  <svg x={toPercent(X.backend)} y={getBackendY(backend)} overflow="visible">
    <Machine width={24}><text class="heading" y="5" text-anchor="middle">{name}</text></Machine>
  </svg>
{/each}

{#if followed}
  {const { fill, ink } = $derived(TONES[followed.place === 'lost' ? 'lost' : 'active'])}
  <SharedElement
    name="packet {followed.connection}"
    from="router"
    x={toPercent(followed.x)}
    y={followed.y}
    verticalFirst={followed.place === 'reply'}
  >
    <rect x="-11" y="-10" width="22" height="20" rx="3" {fill} stroke="var(--edge)" />
    <text class="heading" y="4.5" text-anchor="middle" style:fill={ink}>
      {followed.connection + 1}
    </text>
  </SharedElement>
  <text class="header" y="362">{followed.header}</text>
{/if}

<style>
line {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.used {
  stroke: var(--ink);
  stroke-width: 3;
}
.box {
  fill: var(--card);
  stroke: var(--edge);
}
.departed {
  fill: var(--board);
  stroke-dasharray: 4 3;
}
.header {
  font-size: var(--stage-small);
}
.halo {
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 9px;
  stroke-linejoin: round;
}
</style>
