<script lang="ts">
import { formatInteger } from '#core/format.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { CROWD, countNotices, type herdEngine } from './piece.ts';

/** One field of clients for each lock. A chain joins each client of a queue to its predecessor. */
const { frame, frames, scenario, controller }: StageProps<typeof herdEngine> = $props();
const { config, line, locks } = $derived(frame.state);
const isSingleRow = $derived(locks.length === 1);
const columns = $derived(isSingleRow ? config.clients : 5);
const size = $derived(isSingleRow ? 36 : 24);
const isProjected = $derived(
  frames.slice(0, frame.index + 1).some(({ action }) => action?.type === 'project'),
);

/** Position of a client in a field. Rows alternate in direction, so that neighbours are adjacent. */
function locate(field: number, client: number): { x: string; y: number } {
  const row = Math.floor(client / columns);
  const column = row % 2 ? columns - 1 - (client % columns) : client % columns;
  const x = toPercent((field + 0.04 + (0.92 * (column + 0.5)) / columns) / locks.length);
  return { x, y: isSingleRow ? 110 : 50 + 34 * row };
}

const actions = $derived([
  [{ type: 'release' }] as const,
  ...(isSingleRow
    ? Array.from({ length: config.clients - 1 }, (_, i) => i + 1)
    : [line[line.length >> 1] ?? 0]
  ).map((client) => [{ type: 'leave', client }, `Client ${client + 1} dies`] as const),
]);
</script>

<Stage height={254} isPanelBrief>
  {#snippet picture()}
    {#each locks as { recipe, holders, notified, notices }, field (recipe)}
      {@const middle = toPercent((field + 0.5) / locks.length)}
      {#if field > 0}<line class="rule" x1="50%" x2="50%" y2="250" />{/if}
      <text class="strong" x={middle} y="16">{recipe === 'all' ? 'The herd' : 'The queue'}</text>
      {#each recipe === 'queue' && line.length > 0 ? { length: line.at(-1)! - line[0]! } : [], i (i)}
        {@const [from, to] = [locate(field, line[0]! + i), locate(field, line[0]! + i + 1)]}
        <line class="chain" x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      {/each}
      {#each holders as client, i (i)}
        <SharedElement name="lock {recipe} {i}" {...locate(field, client)}>
          <g class="lock" class:second={i > 0} transform="scale({size / 22})">
            <path d="M-6-14v-2a6 6 0 0 1 12 0v2" /><rect
              x="-14"
              y="-14"
              width="28"
              height="30"
              rx="5"
            />
          </g>
        </SharedElement>
      {/each}
      {#each { length: config.clients }, client (client)}
        {@const isAwake = holders.includes(client) || notified.includes(client)}
        <SharedElement name="client {recipe} {client}" {...locate(field, client)}>
          {#if line.includes(client)}
            <g class:asleep={!isAwake}><Machine width={size} isHeadOnly isSilent={!isAwake} /></g>
          {:else if client > (line[0] ?? Infinity)}
            <circle r="11" /><text class="strong dead" y="6">✕</text>
          {/if}
          {#if isSingleRow}<text class="label" y="48">{client + 1}</text>{/if}
        </SharedElement>
      {/each}
      {#if frame.index > 0}<text class="strong" x={middle} y="224">
          {notices} wake-up{notices === 1 ? '' : 's'}
        </text>{/if}
      {#if isProjected}<text class="label soft" x={middle} y="248">
          {formatInteger(countNotices(recipe, CROWD))} for {formatInteger(CROWD)}
        </text>{/if}
    {/each}
  {/snippet}
  {#snippet panel()}<Moves
      {frame}
      {scenario}
      {controller}
      {actions}
      columns={isSingleRow ? 3 : 2}
    />{/snippet}
  {#snippet legend()}
    <Legend colours={[['active', 'holds the lock']]}>
      <LegendItem meaning="awake"><Machine width={15} isHeadOnly /></LegendItem>
      <LegendItem meaning="waiting">
        <g class="asleep"><Machine width={15} isHeadOnly isSilent /></g>
      </LegendItem>
      <LegendItem meaning="watch"><line class="chain" x1="-9" x2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
text {
  text-anchor: middle;
}
.chain,
path {
  fill: none;
  stroke: var(--edge);
  stroke-width: 2.5;
}
.lock rect {
  fill: var(--active);
  stroke: var(--active-line);
}
.second rect,
.dead {
  fill: var(--danger-ink);
}
circle {
  fill: var(--board);
}
.asleep {
  --tile: var(--edge);
}
</style>
