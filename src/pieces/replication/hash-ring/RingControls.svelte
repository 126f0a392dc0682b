<script lang="ts">
import { locatePointer } from '#drawing/pointer.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import { getStage } from '#player/stage-context.ts';
import type { ringEngine } from './engine.ts';
import { KEY_LABELS } from './ring.ts';
import { BAND_PX, fromOffset, placeKey, placeRing, toOffset } from './ring-layout.ts';
import { HANDLE_OFFSET } from './state.ts';

/** Buttons over the ring's keys, or in the game sliders over the points that can be dragged. */
interface Props {
  layout: Layout;
  /** Positions of the points, including one that has not been released yet. */
  handles: readonly number[];
}
let { layout, handles = $bindable() }: Props = $props();
const stage = getStage<typeof ringEngine>();
const { frame, controller } = $derived(stage);
const { x, y, radius } = $derived(placeRing(frame.state, layout));

/** Keeps the buttons of close keys from overlapping. */
const BUTTON_SPREAD_PX = 13;
const KEY_STEPS: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowUp: 1,
  ArrowLeft: -1,
  ArrowDown: -1,
  PageUp: 10,
  PageDown: -10,
};

function move(handle: number, position: number): void {
  if (!handles.includes(position)) handles = handles.with(handle, position);
}

function cancel(): void {
  handles = frame.state.handles;
}

function release(handle: number): void {
  const position = handles[handle]!;
  cancel();
  if (position !== frame.state.handles[handle])
    controller?.act({ type: 'place', handle, position });
}

function drag(event: PointerEvent & { currentTarget: HTMLElement }, handle: number): void {
  if (!event.currentTarget.hasPointerCapture(event.pointerId)) return;
  const centre = event.currentTarget.parentElement!.getBoundingClientRect();
  const [x, y] = locatePointer(event);
  const position = fromOffset([x - centre.x, y - centre.y]);
  move(handle, Math.round(position - HANDLE_OFFSET + 100) % 100);
}

function pressKey(event: KeyboardEvent, handle: number): void {
  const step = KEY_STEPS[event.key];
  if (step) {
    const next = (handles[handle]! + step + 100) % 100;
    move(handle, handles.includes(next) ? (next + Math.sign(step) + 100) % 100 : next);
  } else if (event.key === 'Enter') release(handle);
  else return;
  event.preventDefault();
  event.stopPropagation();
}
</script>

<div class="by-hand for-{layout}" style:left={x} style:top="{y}px">
  {#each handles as position, handle (handle)}
    {const [left, top] = $derived(toOffset(position + HANDLE_OFFSET, radius - BAND_PX / 2 - 24))}
    <span
      role="slider"
      tabindex="0"
      aria-label="Point {handle + 1} of D"
      aria-valuemax={99}
      aria-valuenow={position}
      style:left="{left}px"
      style:top="{top}px"
      onpointerdown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
      onpointermove={(event) => drag(event, handle)}
      onpointerup={() => release(handle)}
      onpointercancel={cancel}
      onblur={cancel}
      onkeydown={(event) => pressKey(event, handle)}
    ></span>
  {/each}
  {#if handles.length === 0}
    {#each KEY_LABELS as text, key (key)}
      {const [left, top] = $derived(placeKey(key, radius, BUTTON_SPREAD_PX))}
      <button
        type="button"
        aria-label="Look up key {text}"
        style:left="{left}px"
        style:top="{top}px"
        onclick={() => controller?.act({ type: 'look-up', key })}
      ></button>
    {/each}
  {/if}
</div>

<style>
div,
span {
  position: absolute;
}
div {
  isolation: isolate;
}
button {
  width: 24px;
  height: 24px;
  margin: -12px;
}
/* Extends each target to 44 px, behind the buttons of its neighbours. */
button::before {
  content: '';
  position: absolute;
  inset: -10px;
  z-index: -1;
}
span {
  width: 50px;
  height: 50px;
  border: 2px dashed var(--accent);
  border-radius: 50%;
  translate: -50% -50%;
  cursor: grab;
  touch-action: none;
  -webkit-user-select: none;
  user-select: none;
}
@container (min-width: 560px) {
  .for-narrow {
    display: none;
  }
}
@container (max-width: 559px) {
  .for-wide {
    display: none;
  }
}
</style>
