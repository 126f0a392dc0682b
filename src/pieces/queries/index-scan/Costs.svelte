<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { formatNumber, type ScanState } from './engine.ts';
import { estimate, getCost, PLANS } from './model.ts';
import { PLAN_NAMES } from './view.ts';

/** A bar for the cost of each plan, below the sum that gives this cost. */
const { state, top }: { state: ScanState; top: number } = $props();
const { query, costed, chosen, shown } = $derived(state);

const PITCH = 47;
const METHODS = {
  sequential: 'reads every page, and tests every row',
  index: 'reads the page of each index entry in turn',
  bitmap: 'sorts the entries’ pages, then reads them',
};

const highestCost = $derived(Math.max(...PLANS.map((plan) => getCost(plan, query))));
const round = (value: number, digits: number) => Number(value.toPrecision(digits));

describePicture(() => ({
  'Estimated costs': PLANS.map(
    (plan) =>
      `${PLAN_NAMES[plan]}: ${costed.includes(plan) ? formatNumber(getCost(plan, query)) : 'not estimated'}${plan === chosen ? ', chosen' : ''}`,
  ),
}));
</script>

{#each PLANS as plan, i (plan)}
  {const y = $derived(top + i * PITCH)}
  {const cost = $derived(costed.includes(plan) ? getCost(plan, query) : 0)}
  {const { pages, costPerPage, rows, costPerRow } = $derived(estimate(plan, query))}
  <g class={['plan', { chosen: plan === chosen }]}>
    <text y={y + 13}>{PLAN_NAMES[plan]}{plan === chosen ? ': chosen' : ''}</text>
    <text x="100%" y={y + 13} text-anchor="end">
      <tspan class="is-wide-only">{'estimated '}</tspan>cost {cost ? formatNumber(cost) : '?'}
    </text>
  </g>
  <line class="rule" x2="100%" y1={y + 37} y2={y + 37} />
  <rect
    class={{ new: plan === shown, best: plan === chosen }}
    data-shared-id="cost {plan}"
    y={y + 33}
    width={toPercent(cost / highestCost)}
    height="8"
  />
  <text class="small" y={y + 28}>
    {#if cost}
      {pages} <tspan class="is-wide-only">{'expected '}</tspan>{pages === 1 ? 'page' : 'pages'} ×
      {round(costPerPage, 4)} + {formatNumber(rows)} rows × {round(costPerRow, 3)}
    {:else}{METHODS[plan]}{/if}
  </text>
{/each}

<style>
rect {
  fill: var(--calm);
}
.new {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 0.75;
}
.best {
  fill: var(--fresh);
  stroke: none;
}
.plan text {
  font-size: var(--stage-small);
  font-weight: 700;
}
.chosen text {
  fill: var(--fresh-ink);
}
</style>
