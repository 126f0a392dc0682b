<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import type { JoinState } from './engine.ts';
import { countRows, estimateRows, listConditions, TABLE_ROWS, TABLES } from './model.ts';
import RowBar from './RowBar.svelte';

/** The query, above the rows of each table that match it. Both plans use both tables. */
const { state, previous }: { state: JoinState; previous: JoinState } = $props();
const { config, estimates, isFiltered } = $derived(state);

const getActual = (table: number) => countRows(config, table).filtered;
const getFactors = (table: number) =>
  listConditions(config, table)
    .filter(({ isImplied }) => !isImplied)
    .map(({ distinctValues }) => ` × 1/${distinctValues}`)
    .join('');

describePicture(() => ({
  'Matching rows': [
    ['Table', 'Estimated', 'Actual'],
    ...TABLES.map((name, table) => [
      name,
      estimates[table]! > 0 ? estimateRows(config, table).filtered : 'unknown',
      isFiltered ? getActual(table) : 'unknown',
    ]),
  ],
}));
</script>

<rect class="query" width="100%" height="68" rx="5" />
<g class="sql">
  <text x="8" y="16">SELECT * FROM orders</text>
  <text x="8" y="31">
    JOIN customers<tspan class="is-wide-only">{' USING (customer_id)'}</tspan><tspan class="narrow">
      {' …'}
    </tspan>
    JOIN products<tspan class="is-wide-only">{' USING (product_id)'}</tspan><tspan class="narrow">
      {' …'}
    </tspan>
  </text>
  <text x="8" y="46">
    WHERE city = 'Rome'
    {#if config.hasCountry}<tspan font-weight="700">AND country = 'Italy'</tspan>{/if}
  </text>
  <text x="8" y="61">AND category = 'toys'</text>
</g>

<text class="lane" y="83">Matching rows, used by both plans</text>
{#each TABLES as name, table (name)}
  {const y = $derived(86 + 36 * table)}
  {const estimated = $derived(estimates[table]! > 0 ? estimateRows(config, table).filtered : 0)}
  {const actual = $derived(isFiltered ? getActual(table) : 0)}
  {const isJustEstimated = $derived(estimated > 0 && previous.estimates[table] === 0)}
  {#if isJustEstimated || isFiltered !== previous.isFiltered}
    <rect class="active" {y} width="100%" height="36" rx="4" />
  {/if}
  <text class="count" x="1%" y={y + 14}>
    <tspan font-weight="700">{name}:</tspan>
    <tspan class="is-wide-only">{'estimated '}</tspan>{TABLE_ROWS}{getFactors(table)} = {estimated ||
      '?'}
  </text>
  <text class={['count', { wrong: actual > estimated }]} x="99%" y={y + 14} text-anchor="end">
    actual: {actual || '?'}<tspan class="is-wide-only">
      {actual > estimated ? ', because Rome is in Italy' : ''}
    </tspan>
  </text>
  <RowBar
    {name}
    left={0.01}
    width={0.98}
    y={y + 20}
    {estimated}
    {actual}
    max={Math.max(getActual(0), getActual(1))}
  />
{/each}

<style>
.query {
  fill: var(--card);
}
.active {
  fill: var(--active-wash);
}
.sql text,
.count {
  font-size: var(--stage-small);
}
@container (min-width: 560px) {
  .narrow {
    display: none;
  }
}
</style>
