<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Gantt from '#drawing/Gantt.svelte';
import Legend from '#drawing/Legend.svelte';
import { TONES } from '#drawing/paints.ts';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { toPercentScale } from '#drawing/scale.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { clockCourse } from '../../kit/clock.ts';
import Intervention from '../../kit/Intervention.svelte';
import { formatSeconds, type transferEngine } from './engine.ts';
import { CODEC_NAMES, LINKS_GBIT, simulate } from './model.ts';
import { createAxis, describeProgress, listLanes } from './view.ts';

/** A lane per stage of the compressed transfer, above a lane for the uncompressed transfer. */
const stage = getStage<typeof transferEngine>();
const { frame } = $derived(stage);
const { config, run } = $derived(frame.state);
const getNow = interpolate(() => frame.state.now);

const LANE_TOPS = [42, 98, 154, 240];
/** Narrowest bar that shows its block's number, as a fraction of the axis. */
const MIN_NUMBERED_WIDTH = 0.026;
const MENUS = {
  codec: ['Compressor', CODEC_NAMES.map((name) => [name, name] as const)],
  linkGbit: ['Link', LINKS_GBIT.map((gbit) => [gbit, `${gbit} Gbit/s`] as const)],
  isPrecompressed: [
    'Compress',
    [
      [false, 'while sending'],
      [true, 'in advance'],
    ],
  ],
} as const;

const { scale, ticks } = $derived(createAxis(config));
const [, axisEnd] = $derived(scale.domain() as [number, number]);
/** Tests whether a light border would hide a bar of this duration. */
const isThin = (seconds: number) => seconds < axisEnd / 100;
const transfers = $derived([
  { name: `With ${config.codec}`, y: 15, blocks: run.stages[2]!, rivalTotal: run.plainTotal },
  { name: 'Uncompressed', y: 213, blocks: run.plain, rivalTotal: run.total },
]);
const hasEnded = $derived(clockCourse(frame.state) === null);
const bars = $derived([
  { name: 'uncompressed', value: hasEnded ? run.plainTotal : 0 },
  ...CODEC_NAMES.map((codec) => ({
    name: codec,
    value: hasEnded ? simulate({ ...config, codec }).total : 0,
    isCurrent: codec === config.codec && frame.state.interventions.length === 0,
  })),
]);

describePicture(() => ({
  ...Object.fromEntries(
    transfers.map(({ name, blocks }) => [name, describeProgress(blocks, getNow())]),
  ),
  Stages: listLanes(frame.state, getNow()).map(({ name, pace }) => `${name}: ${pace}`),
}));
</script>

<Stage height={316}>
  {#snippet picture()}
    {#each transfers as { name, y, blocks, rivalTotal } (y)}
      {const total = $derived(blocks.at(-1)!.to)}
      {const hasFinished = $derived(getNow() >= total)}
      <text class="lane" {y}>{name}</text>
      <text
        class={[
          'lane',
          { faster: hasFinished && total < rivalTotal, slower: hasFinished && total > rivalTotal },
        ]}
        x="100%"
        {y}
        text-anchor="end"
      >
        {describeProgress(blocks, getNow())}
      </text>
    {/each}
    {#each listLanes(frame.state, getNow()) as lane, i (i)}
      {const y = $derived(LANE_TOPS[i]!)}
      <text class="small" y={y - 7}>
        {lane.name}<tspan class="is-wide-only">{lane.detail}</tspan>: {lane.pace}
      </text>
      {#if lane.isBottleneck && getNow() >= run.stages[2]![1]!.to}
        <text class="small bottleneck" x="100%" y={y - 7} text-anchor="end">bottleneck</text>
      {/if}
      <g style:--outline={isThin(lane.seconds) ? TONES[lane.bars[0]?.tone ?? 'data'].fill : null}>
        <Gantt
          title={null}
          lanes={[{ name: '', bars: lane.bars, planned: lane.planned }]}
          {scale}
          {y}
          height={34}
          now={getNow()}
        />
      </g>
      <!-- Gantt would number the narrow bars only up to 9, because it makes room for a phone. -->
      {#each lane.bars as { from, to, tone }, block (block)}
        {const width = $derived((to - from) / axisEnd)}
        {#if width > MIN_NUMBERED_WIDTH}
          <text
            class={['small', { 'is-wide-only': width < 2 * MIN_NUMBERED_WIDTH }]}
            x={toPercent(scale((from + to) / 2))}
            y={y + 20}
            text-anchor="middle"
            style:fill={TONES[tone].ink}
          >
            {block + 1}
          </text>
        {/if}
      {/each}
    {/each}
    <Axis scale={toPercentScale(scale)} y={276} {ticks} title="Time in seconds" format={String} />
  {/snippet}
  {#snippet panel()}
    <Intervention />
    <ConfigMenus menus={MENUS} />
    <CompareBars
      title="Total time on one core"
      {bars}
      format={(seconds) => (hasEnded ? formatSeconds(seconds) : '?')}
      isCompact
    />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'in progress'],
        ['calm', 'passed on'],
        ['fresh', 'delivered'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.faster {
  fill: var(--fresh-ink);
}
.slower {
  fill: var(--danger-ink);
}
text.small.bottleneck {
  fill: var(--danger-ink);
  font-weight: 700;
}
/* Adjacent green bars need a lighter border between them. */
g :global(.bar) {
  stroke: var(--outline, var(--board));
  stroke-width: 1.5;
}
</style>
