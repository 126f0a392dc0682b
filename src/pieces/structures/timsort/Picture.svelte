<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import SketchStage from '#player/sketch/SketchStage.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import costs from './costs.json' with { type: 'json' };
import { drawSort } from './draw.ts';
import { getStep, mergeEngine, NUMBERS_FORMAT, THREE_RUNS } from './engine.ts';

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
    <div style:margin-top="8px">Comparisons so far: <b>{step.comparisons}</b></div>
    <CompareBars
      title="Comparisons per item when Python sorts 10,000 items"
      bars={costs.runs}
      isPending={step.kind !== 'end'}
      format={(value) => value.toFixed(1)}
    />
  {/snippet}
</SketchStage>
