<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import Button from '#drawing/controls/Button.svelte';
import Slider from '#drawing/controls/Slider.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import { locatePointer } from '#drawing/pointer.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { countCohorts } from '../engine/measure.ts';
import { formatSeconds } from '../engine/presets.ts';
import { LAST_MOMENT, MAX_TENTHS, MOMENTS, type stopGameEngine } from '../games/shortest-stop.ts';
import AttemptLegend from './AttemptLegend.svelte';
import ServerLane from './ServerLane.svelte';

const stage = getStage<typeof stopGameEngine>();
const { frame, controller } = $derived(stage);
const game = $derived(frame.state);
const getTime = interpolate(() => game.now);
const draft = $state({ at: 6000, tenths: 10 });
const stop = $derived(game.stop ?? draft);

/** Chart of the arrivals: its time range, its bins, and its vertical geometry in CSS pixels. */
const END_MS = LAST_MOMENT + 2000;
const BIN_MS = 400;
const CHART = { top: 102, bottom: 202, step: 4.5 };
const bins = $derived(countCohorts(game.trace, BIN_MS, END_MS - 1));

function pickMoment(event: MouseEvent & { currentTarget: Element }) {
  const [x] = locatePointer(event);
  const { left, width } = event.currentTarget.getBoundingClientRect();
  const at = Math.round((((x - left) / width) * END_MS) / MOMENTS.step) * MOMENTS.step;
  draft.at = Math.max(MOMENTS.first, Math.min(LAST_MOMENT, at));
}
</script>

<Stage height={CHART.bottom + 26}>
  {#snippet picture()}
    <ServerLane trace={game.trace} now={getTime()} title="Server: capacity 40/s, load 26/s" />
    <text class="small" y={CHART.top - 6}>Arriving requests, one mark each</text>
    <rect
      class="stop"
      x={toPercent(stop.at / END_MS)}
      width={toPercent((100 * stop.tenths) / END_MS)}
      y={CHART.top}
      height={CHART.bottom - CHART.top}
    />
    {#each bins as { arrived }, i (i)}
      <line
        class="callers"
        x1={toPercent(((i + 0.5) * BIN_MS) / END_MS)}
        x2={toPercent(((i + 0.5) * BIN_MS) / END_MS)}
        y1={CHART.bottom}
        y2={CHART.bottom - arrived * CHART.step}
        stroke-width={toPercent(0.016)}
      />
    {/each}
    <Axis
      scale={createXScale(0, END_MS / 1000)}
      y={CHART.bottom}
      ticks={[5, 10, 15, 20]}
      format={(seconds) => `${seconds} s`}
    />
    <!-- The slider below does the same by keyboard. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <rect
      class="target"
      y={CHART.top}
      width="100%"
      height={CHART.bottom - CHART.top}
      onclick={pickMoment}
    />
  {/snippet}
  {#snippet legend()}
    <AttemptLegend>
      <LegendItem meaning="your stall">
        <rect class="stop" x="-6" y="-7" width="12" height="14" />
      </LegendItem>
    </AttemptLegend>
  {/snippet}
</Stage>
<fieldset disabled={!controller || game.stop !== null}>
  <Slider
    label="Start"
    min={MOMENTS.first}
    max={LAST_MOMENT}
    step={MOMENTS.step}
    value={stop.at}
    format={formatSeconds}
    isLive
    onchange={(at) => (draft.at = at)}
  />
  <Slider
    label="Length"
    min={1}
    max={MAX_TENTHS}
    value={stop.tenths}
    format={(tenths) => formatSeconds(100 * tenths)}
    isLive
    onchange={(tenths) => (draft.tenths = tenths)}
  />
  <div class="submit">
    <Button isMain data-name="stop" onclick={() => controller?.act({ type: 'stop', ...draft })}>
      Stall the server
    </Button>
  </div>
</fieldset>

<style>
.callers {
  stroke: var(--ink);
  stroke-dasharray: 3 1.5;
}
.stop {
  fill: var(--active);
  stroke: var(--active-line);
}
.target {
  fill: transparent;
  cursor: pointer;
}
fieldset {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 20px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
.submit {
  display: grid;
  flex: 1;
  max-width: 360px;
  margin-left: auto;
}
</style>
