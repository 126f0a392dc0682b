<script lang="ts">
import { formatInteger } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import { formatMean, KEY_FORMAT, type ProbingState, type probingEngine, SIZE } from './engine.ts';
import LargeTable from './LargeTable.svelte';
import { LARGE_STRATEGIES, SLOTS_PER_FREE, TRIAL_KEYS } from './large-tables.ts';
import TableView from './TableView.svelte';
import { measure } from './table.ts';

/** Two tables that receive the same keys, one above the other. */
const stage = getStage<typeof probingEngine>();
const { frame, previous, controller } = $derived(stage);
const { tables, key, operation, isMeasured, pairs, config } = $derived(frame.state);

const MIN_SCALE = 7;
const scale = $derived(Math.max(MIN_SCALE, ...tables.map(({ slots }) => measure(slots).longest)));

function getRows(state: ProbingState) {
  const { count } = measure(state.tables[0]!.slots);
  return [
    ['Load factor', `${count} of ${SIZE} slots, ${Math.round((100 * count) / SIZE)}%`],
  ] as const;
}

const getMeans = (state: ProbingState) =>
  state.pairs.map(
    ({ random, funnel }, i) =>
      [
        `1 in ${formatInteger(SLOTS_PER_FREE[i]!)} free`,
        ...[random, funnel].map((cost) => (cost ? formatMean(cost) : '–')),
      ] as const,
  );
</script>

<Stage height={368} panelWidth={320}>
  {#snippet picture()}
    {#if config.isLarge}
      {#each SLOTS_PER_FREE as slotsPerFree, i (i)}
        {const y = $derived(124 * i)}
        <text class="lane" y={y + 14}>1 slot in {formatInteger(slotsPerFree)} is free</text>
        {#each LARGE_STRATEGIES as strategy, row (strategy)}
          <LargeTable {strategy} {slotsPerFree} pair={pairs[i]!} y={y + 19 + 49 * row} />
        {/each}
      {/each}
    {:else}
      {#each tables as table, i (i)}<TableView
          {table}
          {key}
          {operation}
          y={187 * i}
          {scale}
          {isMeasured}
        />{/each}
      <line class="rule" x2="100%" y1="184" y2="184" />
    {/if}
  {/snippet}
  {#snippet field()}
    {#if !config.isLarge}<KeyField
        label="Your key"
        format={KEY_FORMAT}
        example="42"
        isDisabled={!controller}
        buttons={[
          ['Insert', (key) => controller?.act({ type: 'insert', key })],
          ['Look up', (key) => controller?.act({ type: 'lookUp', key })],
          ['Delete', (key) => controller?.act({ type: 'delete', key })],
        ]}
      />{/if}
  {/snippet}
  {#snippet panel()}
    {#if config.isLarge}
      <h3>Probes per insert, mean of {formatInteger(TRIAL_KEYS)} keys</h3>
      <StateTable
        columns={['Random', 'Funnel']}
        rows={getMeans(frame.state)}
        previous={getMeans(previous.state)}
        isOnSlide={false}
      />
    {:else}
      <Moves columns={1} actions={[[{ type: 'measure' }, 'Look up all keys']]} />
      <StateTable rows={getRows(frame.state)} previous={getRows(previous.state)} />
    {/if}
  {/snippet}
  {#snippet legend()}
    {#if config.isLarge}
      <Legend
        colours={[
          ['tile', 'number of probes'],
          ['active', 'free slot found'],
        ]}
      >
        <LegendItem meaning="probe of a typical insert">
          <path class="tick" d="M-4-6v5M0 1v5M4-4v5" />
        </LegendItem>
        <LegendItem meaning="start of a level"><path class="level" d="M0-7v14" /></LegendItem>
      </Legend>
    {:else}
      <Legend
        colours={[
          ['tile', 'probe length'],
          ['active', 'written'],
          ['calm', 'key (bold) and its home slot'],
        ]}
      >
        <LegendItem meaning="probed slot">
          <rect x="-6" y="-7" width="12" height="14" rx="2" />
        </LegendItem>
        <LegendItem meaning="tombstone"><text class="tombstone" y="4">✕</text></LegendItem>
      </Legend>
    {/if}
  {/snippet}
</Stage>

<style>
rect {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
.tick {
  stroke: var(--accent);
  stroke-width: 1.5;
}
.level {
  stroke: var(--edge);
}
.tombstone {
  fill: var(--soft);
  font-size: 13px;
  text-anchor: middle;
}
</style>
