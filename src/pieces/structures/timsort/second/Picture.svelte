<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../../kit/KeyField.svelte';
import Outcome from '../../../kit/Outcome.svelte';
import Bars from './Bars.svelte';
import { countComparisons, getInput, LIST_FORMAT, SORTS, type sortEngine } from './engine.ts';
import { findUnstable, getLength, type Item, type Range } from './sorting.ts';

/** The input, above the array as the sort has left it. */
const stage = getStage<typeof sortEngine>();
const { frame, controller } = $derived(stage);
const { config, steps, shown, isCompared } = $derived(frame.state);

const MENUS = {
  algorithm: [
    'Sort with',
    [
      ['timsort', 'Timsort'],
      ['pdqsort', 'pdqsort'],
    ],
  ],
  input: [
    'Input',
    [
      ['appended', '60 sorted, then 4 more'],
      ['sorted', 'sorted'],
      ['reversed', 'reversed'],
      ['random', 'random'],
      ['equal', 'four distinct values'],
      ['own-appended', '60 sorted, then yours'],
      ['own', 'only your numbers'],
    ],
  ],
} as const;
const COLOURS = {
  timsort: [
    ['blue', 'from the left run'],
    ['pink', 'from the right run'],
  ],
  pdqsort: [
    ['tile', 'pivot'],
    ['fresh', 'sorted'],
    ['danger', 'equal items, reordered'],
  ],
} as const;
const [LEFT, BASE] = [0.07, 262];
/** Share of the array below which a range has room only for its length. */
const MIN_NAMED_SHARE = 0.22;

const input = $derived(getInput(config).map((value, id) => ({ value, id })));
const step = $derived(steps[shown - 1]);
const ranges = $derived(
  step?.kind === 'merging' ? [step.range, ...step.brackets] : (step?.brackets ?? []),
);
const unstable = $derived(isCompared ? findUnstable(step!.items).map(({ id }) => id) : []);
const getX = $derived(scaleLinear([0, input.length], [LEFT, 1]));

/** The two runs of the current merge, as they were before it. */
const mergedRuns = $derived.by(() => {
  if (step?.kind !== 'merging' && step?.kind !== 'merge') return [];
  const { brackets } = steps.slice(0, shown - 1).findLast(({ kind }) => kind !== 'merging')!;
  return brackets.filter(({ start }) => start >= step.range.start).slice(0, 2);
});

/** A run covers the same positions in the input, so an item's ID identifies its run. */
const getRunColour = ({ id }: Item) =>
  ['blue', 'pink'][mergedRuns.findIndex(({ start, end }) => id >= start && id < end)] ?? 'calm';

function getLabel(range: Range): string {
  const length = getLength(range);
  if (length < MIN_NAMED_SHARE * input.length) return String(length);
  if (range === step!.range && step!.kind === 'merging') return `${length} merged`;
  return config.algorithm === 'timsort' ? `run of ${length}` : `${length} items`;
}

function getColour(item: Item, position: number): string {
  if (config.algorithm === 'timsort' && (isCompared || mergedRuns.length > 0))
    return getRunColour(item);
  if (isCompared) return unstable.includes(item.id) ? 'danger' : 'fresh';
  if (position === step?.pivot) return 'tile';
  return step && position >= step.range.start && position < step.range.end ? 'active' : 'calm';
}

const rows = $derived(
  (['timsort', 'pdqsort'] as const).map(
    (id) =>
      [
        `${SORTS[id].name}’s comparisons`,
        isCompared ? String(countComparisons(config, id)) : '?',
      ] as const,
  ),
);
const sortOwn = (input: 'own' | 'own-appended') => (own: readonly number[]) =>
  controller?.configure?.({ ...config, input, own }, { pace: 'story', startsNewRun: true });

describePicture(() => ({
  Input: input.map(({ value }) => value).join(', '),
  [`Array after ${formatCount(step?.comparisons ?? 0, 'comparison')}`]: step?.items
    .map(({ value }) => value)
    .join(', '),
  [config.algorithm === 'timsort' ? 'Runs' : 'Unsorted ranges']: ranges.map(
    ({ start, end }) => `positions ${start + 1} to ${end}`,
  ),
}));
</script>

<Stage height={310} panelWidth={320}>
  {#snippet picture()}
    <text class="lane" y="14">Input</text>
    <text class="small" x="100%" y="14" text-anchor="end">
      {formatCount(input.length, 'item')}, in array order
    </text>
    <Bars name="input" items={input} base={104} height={80} {getX} getColour={getRunColour} />
    <text class="lane" y="134">{SORTS[config.algorithm].name}</text>
    <text class="lane" x="100%" y="134" text-anchor="end">
      {formatCount(step?.comparisons ?? 0, 'comparison')}
    </text>
    <Bars name="item" items={step?.items ?? input} base={BASE} height={118} {getX} {getColour} />
    {#each ranges as range (range.start)}
      <g data-shared-id="bracket {range.start}">
        <line
          x1={toPercent(getX(range.start + 0.25))}
          x2={toPercent(getX(range.end - 0.25))}
          y1={BASE + 7}
          y2={BASE + 7}
        />
        <text
          class="small"
          x={toPercent(getX((range.start + range.end) / 2))}
          y={BASE + 23}
          text-anchor="middle"
        >
          {getLabel(range)}
        </text>
      </g>
    {/each}
    {#if unstable.length > 0}
      <Outcome y={306} tone="bad" text="Not stable: {unstable.length} equal items reordered." />
    {:else if isCompared}
      <Outcome y={306} tone="good" text="Sorted, and equal items kept their order." />
    {/if}
  {/snippet}
  {#snippet field()}
    <KeyField
      label="Your numbers"
      format={LIST_FORMAT}
      example={config.own.join(', ')}
      isDisabled={!controller}
      buttons={[
        ['Append', sortOwn('own-appended')],
        ['Sort', sortOwn('own')],
      ]}
    />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus menus={MENUS} />
    <StateTable {rows} />
  {/snippet}
  {#snippet legend()}
    <Legend colours={[['calm', 'item'], ['active', 'this step'], ...COLOURS[config.algorithm]]}>
      <LegendItem
        meaning="{config.algorithm === 'timsort' ? 'run' : 'unsorted range'} and its length"
      >
        <line x1="-9" x2="9" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
line {
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
