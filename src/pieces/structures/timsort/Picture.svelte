<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import { drawSort } from './draw.ts';
import { getStep, mergeEngine, NUMBERS_FORMAT, THREE_RUNS } from './engine.ts';
import { mergeSort } from './merge-sort.ts';

/** The input, its runs, and the output of the current merge. */
const stage = getStage<typeof mergeEngine>();
const { frame, controller } = $derived(stage);
const { config } = $derived(frame.state);
const step = $derived(getStep(frame.state));

const sortOwn = (values: readonly number[]) =>
  controller?.configure?.({ ...config, values, hasShortRuns: true }, { startsNewRun: true });
const listValues = (items: readonly number[]): string =>
  items.map((item) => config.values[item]).join(', ');

describePicture(() => ({
  Input: config.values.join(', '),
  'Run stack': step.stack.map(({ start, end }) => listValues(step.order.slice(start, end))),
  'Merged so far': listValues(
    Object.entries(step.merge?.placed ?? {})
      .sort((a, b) => a[1] - b[1])
      .map(([at]) => step.order[Number(at)]!),
  ),
}));
</script>

<SketchStage
  draw={(canvas) => drawSort(canvas, frame.state)}
  height={390}
  narrowHeight={414}
  keys={[
    { paint: 'a', meaning: 'left run' },
    { paint: 'b', meaning: 'right run' },
    { paint: 'active', meaning: 'this step' },
    { paint: 'soft', meaning: 'already merged' },
  ]}
>
  {#snippet field()}
    <KeyField
      label="Your numbers"
      format={NUMBERS_FORMAT}
      example={(config.hasShortRuns ? config.values : THREE_RUNS).join(', ')}
      isDisabled={!controller}
      buttons={[['Use', sortOwn]]}
    />
  {/snippet}
  {#snippet panel()}
    <ConfigMenus
      menus={{
        minGallop: [
          'Galloping',
          [
            [3, 'after 3 in a row'],
            [7, 'after 7 in a row'],
            [0, 'off'],
          ],
        ],
      }}
    />
    <CompareBars
      title="Comparisons for this input"
      bars={[
        {
          name: step.kind === 'end' ? 'Timsort' : 'Timsort so far',
          value: step.comparisons,
          isCurrent: true,
        },
        { name: 'Merge sort', value: mergeSort(config.values).comparisons },
      ]}
      format={String}
      isCompact
    />
  {/snippet}
</SketchStage>
