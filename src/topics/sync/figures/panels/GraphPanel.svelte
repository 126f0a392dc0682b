<script lang="ts">
import { getChangeName } from '../../engine/seats.ts';
import { type Change, CLIENT_IDS, type SyncState } from '../../engine/types.ts';
import { NAMES } from '../../engine/wording.ts';

/** The latest changes in the columns of their counters, with arrows to their parents. */
interface Props {
  sync: SyncState;
  /** Whether the explanation below the graph is left out. */
  isBrief?: boolean;
}
const { sync, isBrief = false }: Props = $props();

const COLUMNS = 4;
const isAutomerge = $derived(sync.config.system === 'automerge');
const changes = $derived.by(() => {
  const pending = sync.clients.flatMap((client) => client.pending.map(({ change }) => change));
  return new Map([...pending, ...sync.log].map((change) => [getChangeName(change), change]));
});
const firstClock = $derived(
  Math.max(COLUMNS, ...[...changes.values()].map(({ clock }) => clock)) - COLUMNS + 1,
);
const shown = $derived([...changes].filter(([, { clock }]) => clock >= firstClock));
const getX = (clock: number): number => 72 + 52 * (clock - firstClock);
const getY = (client: number): number => 32 + 38 * client;

function getArrow(child: Change, parent: Change): string {
  const [x, y] = [getX(parent.clock) + 17, getY(parent.client)];
  const startX = getX(child.clock) - 16;
  return `M${startX} ${getY(child.client)}L${x + 7} ${y}H${x}m5-4-5 4 5 4`;
}
</script>

<h3>Changes and their parents</h3>
<svg height="88" role="img" aria-label="Graph of the changes {[...changes.keys()].join(', ')}">
  {#if isAutomerge}
    <text y="12">Counter</text>
    {#each { length: COLUMNS } as _, i (i)}
      <text x={getX(firstClock + i)} y="12" text-anchor="middle">{firstClock + i}</text>
    {/each}
  {/if}
  {#each CLIENT_IDS as id (id)}
    <text y={getY(id) + 4}>{NAMES[id]}</text>
    <path class="row" d="M40 {getY(id)}H244" />
  {/each}
  {#each shown as [name, change] (name)}
    {#each shown.filter(([other]) => change.parents.includes(other)) as [other, parent] (other)}
      <path d={getArrow(change, parent)} />
    {/each}
  {/each}
  {#each shown as [name, change] (name)}
    <g
      style:--colour={change.client === 0 ? 'var(--blue)' : 'var(--pink)'}
      class={{ logged: sync.log.includes(change) }}
      transform="translate({getX(change.clock)} {getY(change.client)})"
    >
      <rect x="-16" y="-11" width="32" height="22" rx="4" />
      <text y="4.5" text-anchor="middle">{name}</text>
    </g>
  {/each}
</svg>
{#if !isBrief}<p>
    An arrow points to a change that the author had already seen. Dashed: not on the server yet.
  </p>{/if}

<style>
svg {
  display: block;
  width: 100%;
  overflow: visible;
}
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.row {
  stroke: var(--rule);
  stroke-width: 0.5;
}
rect {
  fill: color-mix(in oklab, var(--colour) 30%, var(--card));
  stroke: var(--ink);
  stroke-dasharray: 4 2;
}
g text {
  font-weight: 700;
}
.logged rect {
  fill: var(--colour);
  stroke-dasharray: none;
}
.logged text {
  fill: var(--on-value);
}
</style>
