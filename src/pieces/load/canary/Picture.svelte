<script lang="ts">
import { formatInteger } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SpanAxis from '#drawing/SpanAxis.svelte';
import Stage from '#drawing/Stage.svelte';
import { locate } from '#drawing/span.ts';
import { getStage } from '#player/stage-context.ts';
import ConfigMenus from '../../kit/ConfigMenus.svelte';
import Moves from '../../kit/Moves.svelte';
import { countFailed, isOver, isRolledBack, type rolloutEngine } from './engine.ts';
import {
  countRequests,
  FAULT_RATES,
  formatRate,
  LIMIT_PERCENT,
  listOutcomeChances,
  WEIGHTS,
} from './model.ts';

/** The current split of the traffic at the top, and both error rates of each step below. */
const stage = getStage<typeof rolloutEngine>();
const { frame } = $derived(stage);
const rollout = $derived(frame.state);
const { config, errors, verdicts } = $derived(rollout);

const MENUS = {
  scope: [
    'Measure',
    [
      ['service', 'The whole service'],
      ['canary', 'The canary alone'],
    ],
  ],
  faultRate: [
    'Canary fails',
    FAULT_RATES.map((rate) => [rate, `${formatRate(rate)} of requests`] as const),
  ],
} as const;
const NAMES = { canary: 'canary alone', service: 'whole service' };
const MEASURES = [
  { scope: 'canary', fill: 'var(--pink)' },
  { scope: 'service', fill: 'var(--calm)' },
] as const;
/** Error rates in percent. A longer bar ends in an arrowhead. */
const SPAN = { min: 0, max: 4, left: 0.48, right: 0.78 };
const [TOP, PITCH] = [94, 46];

const weight = $derived(isRolledBack(rollout) ? 0 : (WEIGHTS[errors.length - 1] ?? 0));
const limitX = toPercent(locate(SPAN, LIMIT_PERCENT));
const ending = $derived(isRolledBack(rollout) ? verdicts.length - 1 : WEIGHTS.length);

const describeVerdict = (step: number): string =>
  !verdicts[step] ? 'roll back' : step === WEIGHTS.length - 1 ? 'release' : 'continue';
describePicture(() => ({
  'Traffic to the canary': `${weight}%${isRolledBack(rollout) ? ', rolled back' : ''}`,
  'Failed requests in total': countFailed(rollout),
  [`Error rates, with a limit of ${LIMIT_PERCENT}% for the ${NAMES[config.scope]}`]: [
    ['Canary traffic', ...MEASURES.map(({ scope }) => NAMES[scope]), 'Decision'],
    ...errors.map((failed, step) => [
      `${WEIGHTS[step]}%`,
      ...MEASURES.map(({ scope }) => formatRate(failed / countRequests(scope, step))),
      step < verdicts.length ? describeVerdict(step) : 'none yet',
    ]),
  ],
}));
</script>

<Stage height={366}>
  {#snippet picture()}
    <text class="heading" y="13">
      Canary: {weight}% {isRolledBack(rollout) ? '(rolled back)' : 'of traffic'}
    </text>
    <text class="heading" x="100%" y="13" text-anchor="end">Old version: {100 - weight}%</text>
    <rect class="bar" y="20" width="100%" height="24" rx="3" fill="var(--card)" />
    <rect
      data-shared-id="traffic"
      class="bar"
      y="20"
      width="{weight}%"
      height="24"
      rx="3"
      fill="var(--pink)"
    />
    <text class="small" y="60">
      The analysis uses the bold rows: {NAMES[config.scope]}.
    </text>

    <text class="heading" y="86">Traffic</text>
    <text class="heading" x="46%" y="86" text-anchor="end">Failed requests</text>
    <text class="heading" x={limitX} y="86" text-anchor="middle">Limit</text>
    <text class="heading" x="100%" y="86" text-anchor="end">Decision</text>
    {#each WEIGHTS as share, step (share)}
      {@const top = TOP + step * PITCH}
      {@const failed = errors[step]}
      <line class="rule" x2="100%" y1={top - 1} y2={top - 1} />
      <text class={failed === undefined ? 'small' : 'heading'} y={top + 27}>{share}%</text>
      {#each MEASURES as { scope, fill }, i (scope)}
        {@const y = top + 3 + 20 * i}
        {@const requests = countRequests(scope, step)}
        {@const rate = (failed ?? 0) / requests}
        <rect
          class="well"
          x={toPercent(SPAN.left)}
          {y}
          width={toPercent(SPAN.right - SPAN.left)}
          height="18"
        />
        <text
          class={scope === config.scope ? 'heading' : 'small'}
          x="46%"
          y={y + 14}
          text-anchor="end"
        >
          {#if failed === undefined}
            {NAMES[scope]}
          {:else}
            <tspan class="is-wide-only">{NAMES[scope]}:</tspan>
            {failed}/{formatInteger(requests)} = {formatRate(rate)}
          {/if}
        </text>
        {#if failed}
          <rect
            class="bar"
            data-shared-id="{scope} {step}"
            x={toPercent(SPAN.left)}
            {y}
            width={toPercent(locate(SPAN, Math.min(SPAN.max, 100 * rate)) - SPAN.left)}
            height="18"
            {fill}
          />
          {#if 100 * rate > SPAN.max}
            <svg x={toPercent(SPAN.right)} {y} overflow="visible">
              <path class="bar" d="M-1 0H0l8 9-8 9h-1" {fill} />
            </svg>
          {/if}
        {/if}
      {/each}
      {#if step < verdicts.length}
        <text class="heading" class:wrong={!verdicts[step]} x="100%" y={top + 27} text-anchor="end">
          {describeVerdict(step)}
        </text>
      {/if}
    {/each}
    <line class="limit" x1={limitX} x2={limitX} y1={TOP - 3} y2={TOP + 5 * PITCH} />
    <SpanAxis span={SPAN} y={326} ticks={[0, 1, 2, 4]} title="Error rate (%)" />
    <text class="heading" class:wrong={countFailed(rollout) > 0} y="352">
      Failed in total: {countFailed(rollout)}
    </text>
  {/snippet}
  {#snippet panel()}
    <Moves columns={1} actions={[[{ type: 'repeat' }, 'Repeat with new requests']]} />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Chance of rollback, by canary traffic"
      isCompact
      bars={listOutcomeChances(config).map((value, step) => ({
        name: step < WEIGHTS.length ? `At ${WEIGHTS[step]}%` : 'No rollback',
        value,
        isCurrent: isOver(rollout) && step === ending,
      }))}
      max={1}
      format={(chance) =>
        chance < 0.001 ? '<0.1%' : chance > 0.999 ? '>99.9%' : formatRate(chance)}
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['pink', 'canary alone'],
        ['calm', 'whole service'],
        ['card', 'old version'],
      ]}
    >
      <LegendItem meaning="limit of 1%" width={4}>
        <line class="limit" y1="-8" y2="8" />
      </LegendItem>
      <LegendItem meaning="above 4%" width={10}>
        <path class="bar" d="M-4-7 4 0-4 7z" fill="var(--pink)" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.bar {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.limit {
  stroke: var(--danger);
  stroke-width: 2;
}
</style>
