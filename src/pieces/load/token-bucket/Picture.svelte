<script lang="ts">
import { scaleLinear } from 'd3-scale';
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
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
import { formatTokens, getTokens, type limiterEngine } from './engine.ts';
import {
  BURSTS,
  findBusiestSecond,
  LIMIT,
  listAdmitted,
  sumCosts,
  sumWork,
  WINDOW_MS,
  WINDOW_STARTS,
} from './model.ts';

/** The bucket and its level at the top, and below them the decisions of the three limiters. */
const stage = getStage<typeof limiterEngine>();
const { frame } = $derived(stage);
const { config, run } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);
const now = $derived(Math.round(getNow()));

const scale = scaleLinear([500, 3000], [0.29, 0.985]);
const [axisStart, axisEnd] = scale.domain() as [number, number];
const BUCKET = { y: 30, height: 64 };
const CLIENT_Y = 120;
const ROWS = [
  { kind: 'bucket', name: 'Token bucket', y: 166 },
  { kind: 'fixed', name: 'Fixed window', y: 223 },
  { kind: 'sliding', name: 'Sliding window', y: 280 },
] as const;
const MENUS = {
  burst: ['Bucket size', BURSTS.map((n) => [n, n === 1 ? '1 token' : `${n} tokens`] as const)],
} as const;

const getX = (time: number) => toPercent(scale(Math.max(axisStart, time)));
const getWidth = (from: number, to: number) =>
  toPercent(scale(to) - scale(Math.max(axisStart, from)));
const tokens = $derived(getTokens(frame.state, now));
const tokenHeight = $derived(BUCKET.height / config.burst);
const bars = $derived(
  ROWS.map(({ kind, name }) => ({
    name,
    value: config.scanCost ? sumWork(run[kind], now) : listAdmitted(run[kind], 0, now).length,
  })),
);

describePicture(() => ({
  [`Decisions up to ${now / 1000} s`]: [
    ['Limiter', 'Admitted', 'Rejected', 'Admitted in the busiest second'],
    ...ROWS.map(({ kind, name }) => {
      const past = run[kind].filter(({ at }) => at <= now);
      const admitted = past.filter(({ isAdmitted }) => isAdmitted).length;
      return [name, admitted, past.length - admitted, findBusiestSecond(run[kind], now).count];
    }),
  ],
}));
</script>

<Stage height={356}>
  {#snippet picture()}
    <text class="name" y="18">Bucket</text>
    <rect class="well" x="0.5%" y={BUCKET.y - 3} width="17%" height={BUCKET.height + 6} />
    {#each { length: Math.ceil(tokens) }, i (i)}
      {const share = $derived(Math.min(1, tokens - i))}
      <rect
        class="token"
        x="2%"
        y={BUCKET.y + BUCKET.height - (i + share) * tokenHeight}
        width="14%"
        height={Math.max(0.5, share * tokenHeight - 1.5)}
        rx="3"
      />
    {/each}
    <svg
      x="0.5%"
      width="17%"
      height="100"
      viewBox="0 0 1 100"
      preserveAspectRatio="none"
      overflow="visible"
    >
      <path class="pail" d="M0 {BUCKET.y - 5}v{BUCKET.height + 8}h1V{BUCKET.y - 5}" />
    </svg>
    <LineChart
      title="Tokens, refilled at {LIMIT} per second"
      series={[{ colour: 'calm-line', points: run.levels }]}
      {scale}
      y={BUCKET.y}
      height={BUCKET.height}
      ticks={[0, config.burst]}
      {now}
    />
    {#each [1, 2] as second (second)}
      {const x = $derived(getX(1000 * second))}
      <line class="rule" x1={x} x2={x} y1={BUCKET.y} y2={BUCKET.y + BUCKET.height + 4} />
      <text class="small" {x} y={BUCKET.y + BUCKET.height + 17} text-anchor="middle">
        {second} s
      </text>
    {/each}

    <text class="name" y={CLIENT_Y + 6}>Client sends</text>
    <text class="small" y={CLIENT_Y + 22}>40 per second</text>
    <rect class="well" x={getX(0)} y={CLIENT_Y} width={getWidth(0, axisEnd)} height="18" rx="3" />
    {#each run.bucket as { at } (at)}
      <rect
        class={['sent', { later: at > now }]}
        x={getX(at)}
        y={CLIENT_Y + 3}
        width="0.4%"
        height="12"
      />
    {/each}

    {#each ROWS as { kind, name, y } (kind)}
      {const decisions = $derived(run[kind])}
      {const { from, count } = $derived(findBusiestSecond(decisions, now))}
      <text class="name" y={y + 14}>{name}</text>
      <rect class="well" x={getX(0)} {y} width={getWidth(0, axisEnd)} height="36" rx="3" />
      {#if kind === 'bucket'}
        <text class="small" y={y + 31}>{formatTokens(tokens)} tokens</text>
      {:else}
        {const start = $derived(WINDOW_STARTS[kind](now))}
        {const end = $derived(kind === 'fixed' ? start + WINDOW_MS : now)}
        <text class="small" y={y + 31}>
          {sumCosts(listAdmitted(decisions, start, now))} of {LIMIT} used
        </text>
        <rect class="window" x={getX(start)} {y} width={getWidth(start, end)} height="36" rx="3" />
      {/if}
      {#each decisions.filter(({ at }) => at <= now) as { at, isAdmitted, isScan } (at)}
        <rect
          class={isAdmitted ? 'admitted' : 'rejected'}
          x={getX(at)}
          y={y + (isAdmitted ? 3 : 22)}
          width="0.5%"
          height={isAdmitted ? 25 : 6}
        />
        {#if isScan}<circle cx={getX(at + 9)} cy={y + 32} r="2.5" />{/if}
      {/each}
      {#if count > 0}
        <rect
          class="busiest"
          x={getX(from)}
          y={y - 4}
          width={getWidth(from, Math.min(axisEnd, from + WINDOW_MS))}
          height="2.5"
        />
        <text class="name" x={getX(Math.min(from, 1000))} y={y - 8}>
          busiest second: {count} admitted
        </text>
      {/if}
    {/each}
    <Axis
      scale={toPercentScale(scale)}
      y={318}
      ticks={[500, 1000, 2000, 3000]}
      format={(ms) => String(ms / 1000)}
      title="Time (s)"
    />
  {/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title={config.scanCost ? 'Units of work admitted in total' : 'Requests admitted in total'}
      {bars}
      format={String}
      max={config.scanCost ? 90 : 32}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'admitted'],
        ['danger', 'rejected'],
        ['calm', 'token'],
      ]}
    >
      <LegendItem meaning="time that a window counts">
        <rect class="window" x="-8" y="-7" width="16" height="14" rx="3" />
      </LegendItem>
      {#if config.scanCost}<LegendItem meaning="expensive: 8 units of work">
          <circle r="3" />
        </LegendItem>{/if}
      <LegendItem meaning="now">
        <line y1="-8" y2="8" stroke="var(--active)" stroke-width="4" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.name {
  font-size: var(--stage-small);
  font-weight: 700;
}
.token {
  fill: var(--calm);
  stroke: var(--calm-line);
  stroke-width: 0.75;
}
.sent {
  fill: var(--soft);
}
.later {
  opacity: 0.3;
}
.pail {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
  vector-effect: non-scaling-stroke;
}
.window {
  fill: var(--card);
  stroke: var(--edge);
}
.admitted {
  fill: var(--fresh);
}
.rejected {
  fill: var(--danger);
}
circle,
.busiest {
  fill: var(--ink);
}
</style>
