<script lang="ts">
import CompareBars from '#drawing/CompareBars.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Sketch from '#drawing/sketch/Sketch.svelte';
import SketchKey from '#drawing/sketch/SketchKey.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import ConfigMenus from '#player/controls/ConfigMenus.svelte';
import { getStage } from '#player/stage-context.ts';
import KeyField from '../../kit/KeyField.svelte';
import costs from './costs.json' with { type: 'json' };
import { getStep, mergeEngine, NUMBERS_FORMAT, THREE_RUNS } from './engine.ts';
import { HEIGHT, layOutSort } from './layout.ts';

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

<Stage height={HEIGHT.wide} narrowHeight={HEIGHT.narrow}>
  {#snippet picture()}
    <TwoLayouts>
      {#snippet children(layout)}
        <Sketch shapes={layOutSort(frame.state, layout)} {layout} />
      {/snippet}
    </TwoLayouts>
  {/snippet}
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
  {#snippet legend()}
    <Legend>
      <SketchKey paint="a" meaning="left run" />
      <SketchKey paint="b" meaning="right run" />
      <SketchKey paint="active" meaning="this step" />
      <SketchKey paint="soft" meaning="already merged" />
    </Legend>
  {/snippet}
</Stage>
