<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { formatInteger } from '#core/format.ts';
import Slider from '#drawing/controls/Slider.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import { type checkpointsEngine, RECORD_BYTES, VOLUMES } from '../engine/checkpoints.ts';
import ControlRow from './ControlRow.svelte';

const stage = getStage<typeof checkpointsEngine>();
const { frame, controller } = $derived(stage);
const index = $derived(frame.state);

const BASELINE = 196;
const getHeight = scaleLinear([0, VOLUMES.at(-1)!.bytes], [0, BASELINE - 28]);
const getX = createXScale(0, VOLUMES.length);
const format = (i: number) => `${formatInteger(VOLUMES[i]!.interval)} updates`;

describePicture(() => ({
  'WAL volume in MB': [
    ['Checkpoints', 'Estimated', 'Measured in PostgreSQL'],
    ...VOLUMES.slice(0, index + 1).map(({ checkpointCount, bytes, recorded }) => [
      checkpointCount,
      formatInteger(bytes / 1e6),
      recorded ? formatInteger(recorded.bytes / 1e6) : 'not measured',
    ]),
  ],
}));
</script>

<Stage height={BASELINE + 44} panelWidth={250} isPanelBrief>
  {#snippet picture()}
    {#each VOLUMES as { checkpointCount, bytes, recorded }, i (i)}
      {const box = $derived({ x: getX(i + 0.1), width: getX(0.8) })}
      {const height = $derived(getHeight(i <= index ? bytes : 0))}
      {const base = $derived(Math.min(height, getHeight(RECORD_BYTES)))}
      <rect class="images" data-shared-id="images {i}" {...box} y={BASELINE - height} {height} />
      <rect
        class="records"
        data-shared-id="records {i}"
        {...box}
        y={BASELINE - base}
        height={base}
      />
      {#if recorded && i <= index}
        <svg x={getX(i + 0.5)} y={BASELINE - getHeight(recorded.bytes)} overflow="visible">
          <g data-shared-id="recorded {i}">
            <circle r="5" />
            <text class="value" y="-10">
              {formatInteger(recorded.bytes / 1e6)}<tspan>&nbsp;MB</tspan>
            </text>
          </g>
        </svg>
      {/if}
      <text class={['middle', { value: i === index }]} x={getX(i + 0.5)} y={BASELINE + 19}>
        {checkpointCount}
      </text>
    {/each}
    <text class="soft" y="14">WAL volume in MB</text>
    <line class="rule" x2="100%" y1={BASELINE} y2={BASELINE} />
    <text class="middle soft" x="50%" y={BASELINE + 40}>number of checkpoints</text>
  {/snippet}
  {#snippet panel()}
    <ControlRow>
      <Slider
        label="Checkpoint every"
        min={0}
        max={VOLUMES.length - 1}
        value={index}
        {format}
        isLive
        isStacked
        onchange={(i) => controller?.goToFrame(i)}
      />
    </ControlRow>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['active', 'full-page images, estimated'],
        ['calm-line', 'other WAL records'],
      ]}
    >
      <LegendItem meaning="measured in PostgreSQL" width={14}><circle r="5" /></LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.images {
  fill: var(--active);
  stroke: var(--active-line);
}
.records {
  fill: var(--calm-line);
}
circle {
  fill: var(--ink);
}
.middle,
.value {
  text-anchor: middle;
}
.value {
  font-weight: 700;
}
@container (width < 560px) {
  tspan {
    display: none;
  }
}
</style>
