<script lang="ts">
import { formatInteger } from '#core/format.ts';
import CompareBars from '#drawing/CompareBars.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import Intervention from '../../kit/Intervention.svelte';
import { type balancerEngine, isFailingAt, POLICY_NAMES, START_MS } from './engine.ts';
import { type Counts, LONG_RUN, POLICIES, type Policy } from './model.ts';
import Servers from './Servers.svelte';
import summaries from './summaries.json' with { type: 'json' };

const stage = getStage<typeof balancerEngine>();
const { frame } = $derived(stage);
const { config } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);
const isFailing = $derived(isFailingAt(frame.state, frame.state.now));

const BOX = { x: -8, y: -6, width: 16, height: 12, rx: 3 };
const MENUS = {
  policy: ['Policy', POLICIES.map((policy) => [policy, POLICY_NAMES[policy]] as const)],
  counts: [
    'Counts',
    [
      ['live', 'Live'],
      ['local', '8 separate balancers'],
      [250, 'Copied every 0.25 s'],
      [1000, 'Copied every 1 s'],
    ],
  ],
} as const;

/** Lists the results of the long runs. */
const listBars = (policies: readonly Policy[], counts: Counts) =>
  policies.map((policy) => ({
    name: POLICY_NAMES[policy],
    value: summaries[policy][counts][isFailing ? 'failedPercent' : 'p99'],
    isCurrent: policy === config.policy && counts === config.counts,
  }));
/** The results of the long runs appear once the first second has shown how the policy behaves. */
const isPending = $derived(frame.state.now < START_MS + 1000);
const isLive = $derived(config.counts === 'live');
const bars = $derived(listBars(POLICIES, config.counts));
const otherBars = $derived(listBars(['least', 'two'], isLive ? 1000 : 'live'));
const max = $derived(Math.max(...[...bars, ...otherBars].map(({ value }) => value)));
const format = (value: number) =>
  isFailing ? `${value.toFixed(1)}%` : `${formatInteger(value)} ms`;
</script>

<Stage height={346}>
  {#snippet picture()}<Servers state={frame.state} now={getNow()} />{/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="{isFailing ? 'Failures among' : 'p99 latency of'} {formatInteger(LONG_RUN)} requests"
      {bars}
      {format}
      {max}
      {isPending}
      isCompact
    />
    <CompareBars
      title={isLive ? 'With counts copied every 1 s' : 'With live counts'}
      bars={otherBars}
      {format}
      {max}
      {isPending}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'active request'],
        ['active', 'latest pick'],
      ]}
    >
      <LegendItem meaning="over 12 active" drawnAs=".strong.wrong">
        <text y="5" text-anchor="middle" font-weight="700" fill="var(--danger-ink)">13</text>
      </LegendItem>
      {#if config.policy === 'two'}
        <LegendItem meaning="also compared">
          <rect {...BOX} fill="none" stroke="var(--ink)" stroke-dasharray="3 2" />
        </LegendItem>
      {/if}
    </Legend>
  {/snippet}
</Stage>
