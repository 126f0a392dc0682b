<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatNumber, type joinEngine, PLAN_NAMES } from './engine.ts';
import Inputs from './Inputs.svelte';
import { CATEGORY_COUNTS, countRows } from './model.ts';
import Plan from './Plan.svelte';

const stage = getStage<typeof joinEngine>();
const { frame, previous } = $derived(stage);
const { config, chosen, joins } = $derived(frame.state);

const ACTIONS = [
  ...PLAN_NAMES.map((name, plan) => [{ type: 'estimate', plan }, `Estimate plan ${name}`] as const),
  ...PLAN_NAMES.map((name, plan) => [{ type: 'join', plan }, `Run ${name}’s next join`] as const),
];
const MENUS = {
  hasCountry: [
    'Filter on',
    [
      [true, 'city and country'],
      [false, 'city only'],
    ],
  ],
  hasStatistics: [
    'Statistics',
    [
      [false, 'per column'],
      [true, 'extended'],
    ],
  ],
  categories: ['Toys are', CATEGORY_COUNTS.map((n) => [n, `1 in ${n} products`] as const)],
} as const;

const bars = $derived(
  PLAN_NAMES.map((name, plan) => ({
    name: `Plan ${name}`,
    value: joins[plan]! > 0 ? countRows(config, plan).intermediate : 0,
    isCurrent: plan === chosen,
  })),
);
</script>

<Stage height={371} panelWidth={310}>
  {#snippet picture()}
    <Inputs state={frame.state} previous={previous.state} />
    <g transform="translate(0 -10)">
      {#each PLAN_NAMES as name, plan (name)}<Plan
          {plan}
          state={frame.state}
          previous={previous.state}
        />{/each}
    </g>
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Rows that the second join processes"
      {bars}
      format={(rows) => (rows > 0 ? formatNumber(rows) : 'not run')}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'this step'],
        ['calm', 'actual'],
      ]}
    >
      <LegendItem meaning="estimated">
        <rect x="-8" y="-6" width="16" height="12" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
rect {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-dasharray: 3 2;
}
</style>
