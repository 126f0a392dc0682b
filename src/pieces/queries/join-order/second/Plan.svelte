<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { formatNumber, type JoinState, PLAN_NAMES } from './engine.ts';
import { countRows, estimateRows, TABLES } from './model.ts';
import RowBar from './RowBar.svelte';

/** A plan's two joins, with the intermediate result between them. */
interface Props {
  plan: number;
  state: JoinState;
  previous: JoinState;
}
const { plan, state, previous }: Props = $props();
const { config, estimates, chosen, joins } = $derived(state);

const WIDTH = 0.485;
const PADDING = 0.018;
/** Arrows run down the left edge of a plan, with the bars of the row counts beside them. */
const ARROW_X = 0.035;
const BAR_X = 0.065;
const left = $derived(plan * (1 - WIDTH));
const getX = (offset: number) => toPercent(left + offset);

const estimated = $derived(estimates[plan] === 2 ? estimateRows(config, plan).intermediate : 0);
const { intermediate, result } = $derived(countRows(config, plan));
const actual = $derived(joins[plan]! > 0 ? intermediate : 0);
const otherIntermediate = $derived(countRows(config, 1 - plan).intermediate);
const formatRows = (rows: number) => (rows > 0 ? formatNumber(rows) : '?');

/** Number of the estimate or join that this step added, or 0. */
const getAdded = (field: 'estimates' | 'joins') =>
  state[field][plan] === previous[field][plan] ? 0 : state[field][plan];
const isWrongChoice = $derived(
  chosen === plan && joins.every((count) => count > 0) && intermediate > otherIntermediate,
);

describePicture(() => ({
  [`Plan ${PLAN_NAMES[plan]}${chosen === plan ? ', chosen' : ''}`]: [
    `joins ${TABLES[plan]}, then ${TABLES[1 - plan]}`,
    `intermediate rows: ${formatRows(estimated)} estimated, ${formatRows(actual)} actual`,
    ...(joins[plan] === 2 ? [`result: ${formatNumber(result)} rows`] : []),
  ],
}));
</script>

{#snippet arrow(from: number, to: number)}
  <svg x={getX(ARROW_X)} overflow="visible"><path d="M0 {from}V{to}m-5-7 5 7 5-7" /></svg>
{/snippet}

{#snippet join(y: number, step: number, text: string)}
  <DataCell
    name="join {step} {plan}"
    left={left + PADDING / 2}
    width={WIDTH - PADDING}
    {y}
    height={26}
    tone={getAdded('joins') === step ? 'active' : 'plain'}
    {text}
  />
{/snippet}

<rect
  class={['well', { chosen: chosen === plan, active: getAdded('estimates') === 2 }]}
  x={getX(0)}
  y="172"
  width={toPercent(WIDTH)}
  height="208"
  rx="5"
/>
<text class="lane" x={getX(PADDING)} y="191">Plan {PLAN_NAMES[plan]}</text>
{#if chosen === plan}
  <text
    class={['count verdict', { wrong: isWrongChoice }]}
    x={getX(WIDTH - PADDING)}
    y="191"
    text-anchor="end"
  >
    {#if isWrongChoice}
      <tspan class="is-wide-only">{'chosen, but has '}</tspan>{intermediate / otherIntermediate}×
      the rows
    {:else}chosen{/if}
  </text>
{/if}
<text class="count" x={getX(BAR_X)} y="212">10,000 orders</text>
{@render arrow(199, 219)}
{@render join(220, 1, `join ${TABLES[plan]}`)}
{@render arrow(246, 309)}
<text class="count" x={getX(BAR_X)} y="265">
  estimated<tspan class="is-wide-only">{' intermediate rows'}</tspan>: {formatRows(estimated)}
</text>
<RowBar
  name="intermediate {plan}"
  left={left + BAR_X}
  width={WIDTH - BAR_X - PADDING}
  y={271}
  {estimated}
  {actual}
  max={Math.max(intermediate, otherIntermediate)}
/>
<text class={['count', { wrong: actual > estimated }]} x={getX(BAR_X)} y="298">
  actual<tspan class="is-wide-only">{' intermediate rows'}</tspan>: {formatRows(actual)}
</text>
{@render join(310, 2, `join ${TABLES[1 - plan]}`)}
{@render arrow(336, 376)}
{#if joins[plan] === 2}
  <text class={['count', { wrong: isWrongChoice }]} x={getX(BAR_X)} y="355">
    discards {formatNumber(intermediate - result)}<tspan class="is-wide-only">
      {` of ${formatNumber(intermediate)} rows`}
    </tspan>
  </text>
{/if}
<text class="count" x={getX(BAR_X)} y="372">
  result: {joins[plan] === 2 ? `${formatNumber(result)} rows` : '?'}
</text>

<style>
rect.well.active {
  fill: var(--active-wash);
}
.chosen {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.count {
  font-size: var(--stage-small);
}
.verdict {
  fill: var(--accent);
  font-weight: 700;
}
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
</style>
