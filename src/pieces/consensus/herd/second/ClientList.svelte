<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { getClientStatus } from './client-status.ts';
import type { Lock } from './runs.ts';

/** One row per client of a queue, with its znode and its state. An arc is a watch. */
const { clients, line, lock }: { clients: number; line: readonly number[]; lock: Lock } = $props();
const PITCH = 40;
const getY = (client: number): number => 40 + PITCH * client;

function describeClient(client: number): string {
  const position = line.indexOf(client);
  if (position < 0) return client < (line[0] ?? clients) ? 'left the queue' : 'session expired';
  if (!lock.holders.includes(client)) return `watches /lock/${line[position - 1]! + 1}`;
  return position === 0 ? 'holds the lock' : 'also acts as holder';
}

describePicture(() => ({
  Clients: Array.from(
    { length: clients },
    (_, client) => `client ${client + 1}: ${describeClient(client)}`,
  ),
}));
</script>

<text class="small" x="34" y="13">Client</text>
<text class="small" x="32%" y="13">Its znode</text>
<text class="small" x="58%" y="13">State</text>
{#each { length: clients }, client (client)}
  {const { name, face, ink } = $derived(getClientStatus(lock, line, client))}
  {const y = $derived(getY(client))}
  <g data-shared-id="client {client}" style:--text="var(--{ink})">
    <rect x="26" y={y - 17} height="34" rx="4" style:fill="var(--{face})" />
    <text class="name" x="34" y={y + 5}>{client + 1}</text>
    <text class="mono" x="32%" y={y + 5}>
      {name === 'gone' ? 'deleted' : `/lock/${client + 1}`}
    </text>
    <text x="58%" y={y + 5}>{describeClient(client)}</text>
    {#if name === 'waiting' || name === 'notified'}
      {const target = $derived(getY(line[line.indexOf(client) - 1]!) + 6)}
      <path d="M26 {y - 6}C4 {y - 6} 4 {target} 24 {target}m-7-4l7 4-6 5" />
    {/if}
  </g>
{/each}

<style>
rect {
  width: calc(100% - 26px);
}
g text {
  fill: var(--text);
  font-size: 14px;
}
.name {
  font-weight: 700;
}
path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
@container (max-width: 379px) {
  g text {
    font-size: 12.5px;
  }
}
</style>
