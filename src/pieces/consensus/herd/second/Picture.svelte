<script lang="ts">
import { formatInteger } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import ClientField from './ClientField.svelte';
import ClientList from './ClientList.svelte';
import { CROWD, countNotices, type HerdState, type herdEngine, type Lock } from './runs.ts';

/** Two locks side by side as fields of clients, or one queue as a list, with their counts. */
const stage = getStage<typeof herdEngine>();
const { frame, frames } = $derived(stage);
const { config, line, locks } = $derived(frame.state);
const isList = $derived(locks.length === 1);

function listCounts(index: number): readonly (readonly [string, ...string[]])[] {
  const state: HerdState = frames[Math.max(0, index)]!.state;
  const count = (name: string, get: (lock: Lock) => number | null) =>
    [name, ...state.locks.map(get).map((n) => (n === null ? '?' : formatInteger(n)))] as const;
  const isProjected = frames.slice(0, index + 1).some(({ action }) => action?.type === 'project');
  return [
    count('Just notified', ({ notified }) => notified.length),
    count('Notifications', ({ notices }) => notices),
    isList
      ? count('Lock holders', ({ holders }) => holders.length)
      : count(`${formatInteger(CROWD)} clients`, ({ recipe }) =>
          isProjected ? countNotices(recipe, CROWD) : null,
        ),
  ];
}

const actions = $derived([
  [{ type: 'release' }, 'Release the lock'] as const,
  ...(isList
    ? Array.from({ length: config.clients - 1 }, (_, i) => i + 1)
    : [line[line.length >> 1] ?? 0]
  ).map((client) => [{ type: 'leave', client }, `Client ${client + 1} crashes`] as const),
]);
</script>

<Stage height={262} isPanelBrief>
  {#snippet picture()}
    {#if isList}<ClientList clients={config.clients} {line} lock={locks[0]!} />
    {:else}
      {#each locks as lock, i (lock.recipe)}
        <svg x="{51 * i}%" width="49%" overflow="visible">
          <ClientField clients={config.clients} {line} {lock} />
        </svg>
      {/each}
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves {actions} columns={isList ? 3 : 2} />
    <StateTable
      columns={isList ? undefined : ['One znode', 'Queue']}
      rows={listCounts(frame.index)}
      previous={listCounts(frame.index - 1)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'lock holder'],
        ['active', 'notified'],
        ['calm', 'waiting'],
      ]}
    >
      <LegendItem meaning="watch"><line x1="-9" x2="9" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
line {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
