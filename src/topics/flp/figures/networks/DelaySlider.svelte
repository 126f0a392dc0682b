<script lang="ts">
import { placeControl } from '#drawing/fitted.ts';
import { DIAGONAL_STEP_MS, MAX_DIAGONAL_MS } from '../../engine/networks/engine.ts';
import { JITTER_MS } from '../../engine/networks/network.ts';
import { describeDelays } from './describe.ts';
import { AXIS_MS, LAYOUTS, type NetworksLayout } from './layout.ts';

/**
 * Invisible slider over the diagonals' bar. The input serves keyboards and screen readers, but not
 * the pointer: a browser would centre the wide bar on it, wherever the bar was grabbed.
 */
const { diagonalMs, onchange }: { diagonalMs: number; onchange: (ms: number) => void } = $props();

const getPlace = ({ axis }: NetworksLayout) =>
  [axis.x, axis.diagonalsY + axis.bar / 2 + 3, axis.width] as const;

type SliderEvent = PointerEvent & { currentTarget: HTMLElement };

let input: HTMLInputElement;
/** Distance from the bar's left edge to the pointer that drags it, in ms; `null` without a drag. */
let grip = $state<number | null>(null);
/** Start of a touch that has not yet moved sideways, and so may still scroll the page. */
let touchStart: PointerEvent | null = null;
/** Whether the bar has moved since it was grabbed. */
let hasMoved = false;

/** Width of the arrow at each end of the bar, and the distance by which a press on it moves the bar. */
const ARROW_MS = 2;

function locate({ clientX, currentTarget }: SliderEvent): number {
  const { left, width } = currentTarget.getBoundingClientRect();
  return ((clientX - left) / width) * AXIS_MS;
}

function grab(event: SliderEvent): void {
  if (event.button !== 0) return;
  const offset = locate(event) - diagonalMs;
  grip = offset >= 0 && offset <= JITTER_MS ? offset : JITTER_MS / 2;
  hasMoved = false;
  touchStart = event.pointerType === 'touch' ? event : null;
  event.currentTarget.setPointerCapture(event.pointerId);
  // Otherwise the press would take the focus away again.
  event.preventDefault();
  input.focus({ preventScroll: true, focusVisible: false });
}

function drag(event: SliderEvent): void {
  const { clientX: x, clientY: y } = touchStart ?? event;
  if (Math.abs(event.clientX - x) > Math.abs(event.clientY - y)) touchStart = null;
  if (!touchStart) moveBar(event);
}

function moveBar(event: SliderEvent): void {
  if (grip === null) return;
  moveTo(Math.round((locate(event) - grip) / DIAGONAL_STEP_MS) * DIAGONAL_STEP_MS);
}

function moveTo(wanted: number): void {
  const ms = Math.max(0, Math.min(MAX_DIAGONAL_MS, wanted));
  if (ms === diagonalMs) return;
  hasMoved = true;
  onchange(ms);
}

function release(event: SliderEvent): void {
  moveBar(event);
  if (grip === null || hasMoved) return;
  if (grip < ARROW_MS) moveTo(diagonalMs - ARROW_MS);
  if (grip > JITTER_MS - ARROW_MS) moveTo(diagonalMs + ARROW_MS);
}
</script>

<span
  role="presentation"
  class={['slider', { dragging: grip !== null }]}
  style={placeControl({ wide: getPlace(LAYOUTS.wide), narrow: getPlace(LAYOUTS.narrow) })}
  onpointerdown={grab}
  onpointermove={drag}
  onpointerup={release}
  onlostpointercapture={() => (grip = null)}
>
  <input
    bind:this={input}
    type="range"
    min="0"
    max={MAX_DIAGONAL_MS}
    step={DIAGONAL_STEP_MS}
    value={diagonalMs}
    aria-label="Delay on the diagonals"
    aria-valuetext={describeDelays(diagonalMs)}
    oninput={({ currentTarget }) => onchange(currentTarget.valueAsNumber)}
  />
  <i style:left="{(100 * diagonalMs) / AXIS_MS}%" style:width="{(100 * JITTER_MS) / AXIS_MS}%"></i>
  {#if diagonalMs === 0}
    <b aria-hidden="true" style:left="{(100 * JITTER_MS) / AXIS_MS}%">
      Drag <span class="long">to slow</span> them <span class="long">down</span> →
    </b>
  {/if}
</span>

<style>
.slider {
  cursor: grab;
  touch-action: pan-y;
}
.dragging {
  cursor: grabbing;
}
input {
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  pointer-events: none;
}
i {
  position: absolute;
  inset-block: 4px 1px;
  border-radius: 8px;
}
b {
  position: absolute;
  bottom: calc(50% + 7px);
  margin-left: 14px;
  color: var(--accent);
  font-size: calc(16 * var(--unit));
  line-height: 1.25;
  white-space: nowrap;
}
@container (width < 560px) {
  .long {
    display: none;
  }
}
input:focus-visible + i {
  outline: 3px solid var(--ink);
  outline-offset: 1px;
}
</style>
