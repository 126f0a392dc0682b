<script lang="ts">
import NodeLink from '#drawing/NodeLink.svelte';
import { type FuseState, isBlocked, isDeadlocked, listRoles } from './engine.ts';

/** Wait-for graph of the lock, the client, its request and the daemon's threads. It is 156 px high. */
const { state, y }: { state: FuseState; y: number } = $props();
const { request, threads } = $derived(state);
const roles = $derived(listRoles(state));
const isStuck = $derived(isDeadlocked(state));

function createNode(name: string, left: number, top: number, text: string, isBusy: boolean) {
  const tone = isStuck ? 'lost' : isBusy ? 'data' : 'plain';
  return { name, heading: name, left, width: 0.2, y: y + top, height: 40, text, tone } as const;
}
const nodes = $derived([
  {
    ...createNode('Lock', 0.01, 28, request ? 'held' : 'free', request !== null),
    heading: 'Kernel lock',
    width: 0.23,
  },
  {
    ...createNode('Client', 0.41, 28, request ? 'waiting' : 'idle', request !== null),
    width: 0.18,
  },
  createNode(
    'Request',
    0.79,
    28,
    request === 'taken' ? 'read' : (request ?? 'none'),
    request !== null,
  ),
  ...roles.map(({ name }, thread) => {
    const status = threads[thread]!;
    const left = roles.length === 1 ? 0.35 : 0.52 - 0.34 * thread;
    const text = isBlocked(state, thread) ? 'blocked' : status;
    return { ...createNode(name, left, 110, text, status !== 'idle'), width: 0.3 };
  }),
]);

/** Distance of the lower arrows' labels from the sides, in percent. */
const labelInset = $derived(roles.length === 1 ? 29 : 20);
const blocked = $derived(roles.filter((_, thread) => isBlocked(state, thread)));
/** Threads that could answer the request: the one that has read it, or else every worker. */
const awaited = $derived(
  roles.filter(({ serves }, thread) => {
    const hasRequest = threads[thread] === 'serving' || state.config.daemon === 'handler';
    return request === 'unread' ? serves : request === 'taken' && hasRequest;
  }),
);
const links = $derived(
  (request
    ? [
        { from: 'Lock', to: 'Client', label: 'held by' },
        { from: 'Client', to: 'Request', label: 'waits for' },
        ...awaited.map(({ name }) => ({ from: 'Request', to: name })),
        ...blocked.map(({ name }) => ({ from: name, to: 'Lock' })),
      ]
    : []
  ).map((link) => ({ ...link, tone: isStuck ? ('broken' as const) : ('plain' as const) })),
);
</script>

<rect class="well" {y} width="100%" height="156" rx="4" />
<text class={{ wrong: isStuck }} x="1%" y={y + 18} font-weight="700">
  {isStuck ? 'Deadlock: each waits for the next' : 'Wait-for graph of the directory’s lock'}
</text>
<NodeLink title="Wait-for graph" {nodes} {links} />
{#if blocked.length > 0}<text class="small" x="{labelInset}%" y={y + 102} text-anchor="end">
    waits for
  </text>{/if}
{#if request}
  <text class="small" x="{100 - labelInset}%" y={y + 102}>
    needs{awaited.length > 1 ? ' one' : ''}
  </text>
{:else}
  <text class="small" x="50%" y={y + 93} text-anchor="middle">
    No thread waits, so there are no arrows.
  </text>
{/if}
