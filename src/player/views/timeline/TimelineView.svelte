<script lang="ts">
import { onMount } from 'svelte';
import type { AnyScenario } from '#core/engine.ts';
import { yieldToEventLoop } from '#core/slices.ts';
import type { AnyFrame } from '#core/timeline.ts';
import Legend from '#drawing/Legend.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';
import type { FrameRange } from './columns.ts';
import { recordHistory } from './history.ts';
import { listColours, listKeys } from './legend.ts';
import type { TimelineSource } from './source.ts';
import TimelinePicture from './TimelinePicture.svelte';

/** Space-time diagram of a run, with its legend. It fills its parent, which must have a height. */
interface Props {
  source: TimelineSource;
  frames: readonly AnyFrame[];
  index: number;
  scenario: AnyScenario;
  /** Whether the view is on a slide or in an export: the last 30 columns, without scrolling. */
  isStatic?: boolean;
  /** Whether the frames after the current one are left out, as while a prediction is open. */
  hidesLaterFrames?: boolean;
  /** Number of frames of a compared run. Both axes leave room for the longer run. */
  comparedLength?: number | undefined;
  onselect?: ((index: number) => void) | undefined;
  /** Receives the visible frames whenever they change. */
  onrange?: ((range: FrameRange) => void) | undefined;
}
const {
  source,
  frames,
  index,
  scenario,
  isStatic = false,
  hidesLaterFrames = false,
  comparedLength = 0,
  onselect,
  onrange,
}: Props = $props();

/** Width of the element that measures the font size, in multiples of that size. */
const RULER_EMS = 10;

let width = $state(0);
let height = $state(0);
let rulerWidth = $state(0);
let range = $state.raw<FrameRange>({ first: 0, last: 0 });

const lastFrame = $derived(hidesLaterFrames ? index : frames.length - 1);
const history = $derived(recordHistory(source, frames, lastFrame));
const sheet = $derived({ width, height, fontSize: rulerWidth / RULER_EMS });
/** Opening the view and drawing it are separate tasks, since each lays the figure out. */
let hasOpened = $state(false);
onMount(() => void yieldToEventLoop().then(() => (hasOpened = true)));
const isMeasured = $derived((isStatic || hasOpened) && width > 0 && height > 0 && rulerWidth > 0);

const getCaption = (frame: number): string =>
  scenario.engine.caption(frames[frame]!.state, frames[frame]!.events);

function setRange(visible: FrameRange): void {
  range = visible;
  onrange?.(visible);
}
</script>

<div class="timeline">
  <div
    class="canvas"
    aria-busy={!isMeasured || undefined}
    bind:clientWidth={width}
    bind:clientHeight={height}
  >
    <div class="ruler" style:width="{RULER_EMS}em" bind:clientWidth={rulerWidth}></div>
    {#if isMeasured}
      <!-- Opened bands and the scroll position belong to one scenario. -->
      {#key scenario}
        <TimelinePicture
          {history}
          {sheet}
          {index}
          {isStatic}
          spareFrames={Math.max(0, comparedLength - frames.length)}
          {getCaption}
          onselect={(frame) => onselect?.(frame)}
          onrange={setRange}
        />
      {/key}
    {/if}
  </div>
  <div class="keys">
    <Legend colours={listColours(history, range)}>
      {#each listKeys(history, source.terms) as key (key.meaning)}<SequenceKey {...key} />{/each}
    </Legend>
  </div>
</div>

<style>
.timeline {
  --sequence-font: 13px;
  display: flex;
  flex-direction: column;
  gap: 6px;
  height: 100%;
}
.canvas {
  position: relative;
  flex: 1;
  min-height: 200px;
}
/* A slide enlarges the text, and the layout has to make room for it. */
.ruler {
  font-size: max(var(--sequence-font), var(--min-font, 0px));
}
.keys > :global(ul) {
  gap: 1px 12px;
  font-size: 13px;
}
.keys :global(li) {
  gap: 5px;
}
</style>
