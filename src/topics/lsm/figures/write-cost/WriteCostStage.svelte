<script lang="ts">
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import TwoLayouts from '#drawing/TwoLayouts.svelte';
import { getStage } from '#player/stage-context.ts';
import { getCurrentStep, type writeCostEngine } from '../../engine/write-costs/engine.ts';
import { getWriteAmplification } from '../../engine/write-costs/trace.ts';
import AverageBars from './AverageBars.svelte';
import EntryPath from './EntryPath.svelte';
import { roundAverages } from './round-averages.ts';

/** The writes of one entry, beside those of the average entry. */
const stage = getStage<typeof writeCostEngine>();
const { frame, controller } = $derived(stage);
const { config, steps } = $derived(frame.state);
const step = $derived(getCurrentStep(frame.state));
const last = $derived(steps.at(-1)!);

const lanes = $derived(last.averages.length);
/** The average of a lane appears when the entry has reached it, or has been dropped. */
const shown = $derived(
  step.kind === 'drop' || step === last
    ? lanes
    : Math.max(0, ...step.entryWrites.map(({ level }) => (level ?? -1) + 2)),
);

/** Heights of the layouts, in CSS pixels. Both depths of store have the same. */
const HEIGHT = { wide: 268, narrow: 349 };
const pitch = $derived({ wide: 180 / (lanes - 1), narrow: 146 / (lanes - 1) });
const NARROW_BARS_TOP_PX = 204;

const nameLane = (lane: number): string => (lane === 0 ? 'WAL' : `L${lane - 1}`);
const followKey = (key: number): void =>
  controller?.configure?.({ ...config, key }, { pace: 'through' });

describePicture(() => ({
  'Writes of this entry': step.entryWrites.map(
    ({ kind, level }) => `${nameLane((level ?? -1) + 1)}${kind === 'rewrite' ? ', rewritten' : ''}`,
  ),
  'Writes of the average entry': shown > 0 && [
    ['Place', 'Moved there', 'Rewritten there'],
    ...roundAverages(last.averages)
      .slice(0, shown)
      .map(({ moved, rewritten }, lane) => [
        nameLane(lane),
        moved.toFixed(1),
        rewritten.toFixed(1),
      ]),
  ],
  'Write amplification': shown >= lanes && getWriteAmplification(last).toFixed(1),
}));
</script>

{#snippet settings()}
  <Slider
    label="Follow another key"
    min={0}
    max={config.keys - 1}
    value={config.key}
    format={String}
    onchange={followKey}
  />
{/snippet}

<div class="bill">
  <Stage height={HEIGHT.wide} narrowHeight={HEIGHT.narrow} hasLaneNames {settings}>
    {#snippet picture()}
      <TwoLayouts>
        {#snippet children(layout)}
          {const common = $derived({ step, config, lanes, pitch: pitch[layout], prefix: layout })}
          {#if layout === 'wide'}
            <EntryPath {...common} laneWidth={0.44} width={0.55} />
            <line class="rule" x1="56.5%" x2="56.5%" y2={HEIGHT.wide - 4} />
            <AverageBars
              step={last}
              {shown}
              left={0.585}
              pitch={pitch.wide}
              barHeight={26}
              hasNames={false}
            />
          {:else}
            <EntryPath {...common} laneWidth={0.76} width={1} />
            <svg y={NARROW_BARS_TOP_PX} overflow="visible">
              <AverageBars
                step={last}
                {shown}
                left={0}
                pitch={72 / (lanes - 1)}
                barHeight={16}
                hasNames
              />
            </svg>
          {/if}
        {/snippet}
      </TwoLayouts>
    {/snippet}
    {#snippet legend()}
      <Legend
        colours={[
          ['calm', 'SSTable'],
          ['edge', 'moved down'],
          ['active', 'rewritten'],
        ]}
      >
        <LegendItem meaning="the entry" drawnAs=".entry"><path d="M0-7 7 0 0 7-7 0z" /></LegendItem>
      </Legend>
    {/snippet}
  </Stage>
</div>

<style>
.bill > :global(.sheet.names) {
  --names: max(36px, 2.7 * var(--min-font, 0px));
}
path {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 2;
}
</style>
