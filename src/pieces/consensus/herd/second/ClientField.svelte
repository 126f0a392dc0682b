<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { getClientStatus } from './client-status.ts';
import type { Lock } from './runs.ts';

/** Numbered clients below their lock's znodes. A line leads from each client to what it watches. */
const { clients, line, lock }: { clients: number; line: readonly number[]; lock: Lock } = $props();
const COLUMNS = 5;
const ZNODE_BOTTOM = 54;
const isQueue = $derived(lock.recipe === 'queue');

/** Position of a client. Rows alternate in direction, so that neighbours are adjacent. */
function locate(client: number): { x: string; y: number } {
  const row = Math.floor(client / COLUMNS);
  const column = row % 2 ? COLUMNS - 1 - (client % COLUMNS) : client % COLUMNS;
  return { x: toPercent((column + 0.5) / COLUMNS), y: 96 + 37 * row };
}

describePicture(() => ({
  [isQueue ? 'Lock with a queue' : 'Lock with one znode']: [
    lock.holders.length > 0 ? `held by client ${lock.holders[0]! + 1}` : 'not held',
    `waiting: ${Math.max(0, line.length - 1)}, each with a watch on ${isQueue ? 'the znode before its own' : '/lock'}`,
    `just notified: ${lock.notified.length}`,
  ],
}));
</script>

<text class="title" x="50%" y="15">{isQueue ? 'Queue' : 'One znode'}</text>
<rect class="znode" x="4%" y="24" width="92%" height={ZNODE_BOTTOM - 24} rx="4" />
<text class="mono path" x="50%" y="44">
  {#if line.length === 0}no znode
  {:else if isQueue}/lock/{line[0]! + 1} to /{line.at(-1)! + 1}
  {:else}/lock{/if}
</text>
<g data-shared-id="clients {lock.recipe}">
  {#each line.slice(1) as client, i (client)}
    {const from = $derived(locate(client))}
    {const to = $derived(isQueue ? locate(line[i]!) : { x: '50%', y: ZNODE_BOTTOM })}
    <line class={{ many: !isQueue }} x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
  {/each}
  {#each { length: clients }, client (client)}
    {const { x, y } = $derived(locate(client))}
    {const { name, face, ink } = $derived(getClientStatus(lock, line, client))}
    <circle class={name} cx={x} cy={y} r="13" style:fill="var(--{face})" />
    <text class="client" {x} y={y + 4.5} style:fill="var(--{ink})">
      {name === 'gone' ? '–' : client + 1}
    </text>
  {/each}
</g>

<style>
text {
  text-anchor: middle;
}
.title {
  font-weight: 700;
}
.znode {
  fill: var(--card);
}
.path,
.client {
  font-size: 13px;
  font-weight: 650;
}
line {
  stroke: var(--accent);
  stroke-width: 2;
}
.many {
  stroke-width: 1;
  opacity: 0.55;
}
.holder {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.notified {
  stroke: var(--active-line);
  stroke-dasharray: 3 2;
  stroke-width: 2;
}
</style>
