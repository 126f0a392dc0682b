<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import LineChart from '#drawing/LineChart.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import Intervention from '../../kit/Intervention.svelte';
import { formatRatio, type shedderEngine } from './engine.ts';
import { CAPACITY, SETPOINT_S, sumRates, TICK_S, TICKS, TIERS, type Tick } from './model.ts';
import { getTraffic, listControllerRows } from './view.ts';

/** The tiers at the top, and below them the controller's input beside its output. */
const stage = getStage<typeof shedderEngine>();
const { frame } = $derived(stage);
const { config, run } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);
const now = $derived(getNow());

const BARS = { left: 0.3, right: 0.86, maxRate: 1380, top: 20, pitch: 25 };
const TIME = [0, TICKS * TICK_S];
const SCALES = [scaleLinear(TIME, [0.07, 0.46]), scaleLinear(TIME, [0.59, 0.98])] as const;
const MENUS = {
  hasPriorities: [
    'Reject',
    [
      [true, 'Least important first'],
      [false, 'All tiers equally'],
    ],
  ],
} as const;

const { currentRatio, offeredRates, admittedRates } = $derived(getTraffic(frame.state, now));
const formatSum = (rates: readonly number[]) => formatInteger(Math.round(sumRates(rates)));
const TOTAL_Y = BARS.top + BARS.pitch * TIERS.length + 15;
const toWidth = (rate: number) => toPercent(((BARS.right - BARS.left) * rate) / BARS.maxRate);
const listPoints = (getValue: (tick: Tick) => number) =>
  run.ticks.map((tick, i) => [i * TICK_S, getValue(tick)] as const);

const hasReplica = $derived(config.replica !== 'none');
const delays = $derived([
  { name: hasReplica ? 'queue' : '', colour: 'accent', points: listPoints(({ delay }) => delay) },
  ...(hasReplica ? [{ name: 'replica', colour: 'e', points: listPoints(({ lag }) => lag) }] : []),
]);
const ratios = $derived([{ colour: 'danger', points: listPoints(({ ratio }) => 100 * ratio) }]);
const rows = $derived(listControllerRows(frame.state));

describePicture(() => ({
  'Requests per second, by priority': [
    ['Tier', 'Offered', 'Admitted'],
    ...TIERS.map(({ name }, tier) => [
      name,
      Math.round(offeredRates[tier]!),
      Math.round(admittedRates[tier]!),
    ]),
  ],
}));
</script>

<Stage height={356}>
  {#snippet picture()}
    <g class="heading">
      <text y="13">Tiers by priority<tspan class="is-wide-only">, top first</tspan></text>
      <text x={toPercent(BARS.left)} y="13">Admitted per second</text>
      <text x="100%" y="13" text-anchor="end">Rejected</text>
    </g>
    {#each TIERS as { name }, tier (name)}
      {const y = $derived(BARS.top + BARS.pitch * tier)}
      {const offered = $derived(offeredRates[tier]!)}
      {const admitted = $derived(admittedRates[tier]!)}
      {const loss = $derived(1 - admitted / offered)}
      {const x = $derived(toPercent(BARS.left))}
      <text class="tier" y={y + 16}>{name}</text>
      <rect class="well" {x} {y} width={toWidth(BARS.maxRate)} height="22" rx="3" />
      <rect class="rejected" {x} {y} width={toWidth(offered)} height="22" />
      <rect class="admitted" {x} {y} width={toWidth(admitted)} height="22" />
      <text
        class="tier"
        x={toPercent(BARS.left + ((BARS.right - BARS.left) * offered) / BARS.maxRate)}
        dx="5"
        y={y + 16}
      >
        {Math.round(admitted)} of {Math.round(offered)}
      </text>
      <text class={['tier', { wrong: loss >= 0.005 }]} x="100%" y={y + 16} text-anchor="end">
        {formatRatio(loss)}
      </text>
    {/each}
    <g class="heading">
      <text y={TOTAL_Y}>All tiers</text>
      <text x={toPercent(BARS.left)} y={TOTAL_Y}>
        {formatSum(admittedRates)} of {formatSum(offeredRates)}<tspan font-weight="400">
          , capacity {formatInteger(CAPACITY)}
        </tspan>
      </text>
      <text class={{ wrong: currentRatio >= 0.005 }} x="100%" y={TOTAL_Y} text-anchor="end">
        {formatRatio(currentRatio)}
      </text>
    </g>
    <LineChart
      title={hasReplica ? 'Delay and lag (s)' : 'Queue delay (s)'}
      series={delays}
      scale={SCALES[0]}
      y={226}
      height={90}
      ticks={config.replica === 'ignored' ? [0, 2, 4] : [0, 0.5, 1]}
      guide={SETPOINT_S}
      {now}
    />
    <LineChart
      title="Rejection ratio (%)"
      series={ratios}
      scale={SCALES[1]}
      y={226}
      height={90}
      ticks={[0, 50, 100]}
      {now}
    />
    {#each SCALES as scale (scale)}
      <Axis
        scale={toPercentScale(scale)}
        y={316}
        ticks={[0, 10, 20]}
        title="Time (s)"
        format={String}
      />
    {/each}
  {/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <StateTable {rows} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'admitted'],
        ['danger', 'rejected'],
      ]}
    >
      <LegendItem meaning="target delay, {SETPOINT_S} s">
        <line x1="-9" x2="9" stroke="var(--ink)" stroke-dasharray="4 3" />
      </LegendItem>
      <LegendItem meaning="now">
        <line y1="-8" y2="8" stroke="var(--active)" stroke-width="4" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.heading text,
.tier {
  font-size: var(--stage-small);
}
.heading {
  font-weight: 700;
}
.admitted {
  fill: var(--fresh);
}
.rejected {
  fill: var(--danger);
}
</style>
