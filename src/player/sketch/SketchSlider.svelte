<script lang="ts">
import { least } from 'd3-array';
import { locatePointer } from '#drawing/pointer.ts';
import { type Box, centre, type Point } from '#drawing/sketch/boxes.ts';
import type { Slider } from '#drawing/sketch/shapes.ts';

/** Handle that snaps to the nearest stop while it is dragged, and takes its action on release. */
interface Props {
  slider: Slider;
  toStyle: (box: Box) => string;
  onaction: (action: object) => void;
  ondraft: (action: object | null) => void;
}
const { slider, toStyle, onaction, ondraft }: Props = $props();
type Stop = Slider['stops'][number];

/** Start of the drag. It keeps the slider, which a preview redraws. `scale` is pixels per unit. */
let origin = $state.raw<{ slider: Slider; pointer: Point; scale: Point } | null>(null);
/** Stop that the drag has reached; `null` while that is the slider's own value. */
let target = $state.raw<Stop | null>(null);

function getOffset({ stops, value, box }: Slider, stop: Stop | null | undefined): Point {
  if (!stop) return [0, 0];
  const [x1, y1] = centre(stops.find((each) => each.value === value)?.at ?? box);
  const [x2, y2] = centre(stop.at);
  return [x2 - x1, y2 - y1];
}

const box = $derived.by(() => {
  const source = origin?.slider ?? slider;
  const [dx, dy] = getOffset(source, target);
  return { ...source.box, x: source.box.x + dx, y: source.box.y + dy };
});

/** Direction in which the value grows. */
const direction = $derived.by(() => {
  const [x1, y1] = getOffset(slider, slider.stops[0]);
  const [x2, y2] = getOffset(slider, slider.stops.at(-1));
  if (Math.abs(x2 - x1) >= Math.abs(y2 - y1)) return 'sideways';
  return y2 > y1 ? 'down' : 'up';
});

function start(event: PointerEvent & { currentTarget: HTMLElement }): void {
  const { width, height } = event.currentTarget.getBoundingClientRect();
  origin = {
    slider,
    pointer: locatePointer(event),
    scale: [width / box.width, height / box.height],
  };
  event.currentTarget.setPointerCapture(event.pointerId);
}

function follow(event: PointerEvent): void {
  if (!origin) return;
  const [x, y] = locatePointer(event);
  const { slider: source, pointer, scale } = origin;
  const nearest = least(source.stops, (stop) => {
    const [dx, dy] = getOffset(source, stop);
    return Math.hypot(pointer[0] + dx * scale[0] - x, pointer[1] + dy * scale[1] - y);
  });
  target = nearest && nearest.value !== source.value ? nearest : null;
  ondraft(target?.action ?? null);
}

function cancel(): void {
  origin = null;
  target = null;
  ondraft(null);
}

function finish(): void {
  const action = target?.action;
  cancel();
  if (action) onaction(action);
}

function moveByKey(event: KeyboardEvent): void {
  if (!event.key.startsWith('Arrow')) return;
  event.preventDefault();
  event.stopPropagation();
  const isIncrease = ['ArrowRight', direction === 'down' ? 'ArrowDown' : 'ArrowUp'].includes(
    event.key,
  );
  const stop = isIncrease
    ? slider.stops.find(({ value }) => value > slider.value)
    : slider.stops.findLast(({ value }) => value < slider.value);
  if (stop && !origin) onaction(stop.action);
}
</script>

<div
  role="slider"
  tabindex="0"
  aria-label={slider.name}
  aria-orientation={direction === 'sideways' ? 'horizontal' : 'vertical'}
  aria-valuemin={slider.stops[0]?.value}
  aria-valuemax={slider.stops.at(-1)?.value}
  aria-valuenow={slider.value}
  aria-valuetext={slider.valueText}
  style={toStyle(box)}
  onpointerdown={start}
  onpointermove={follow}
  onpointerup={finish}
  onlostpointercapture={cancel}
  onkeydown={moveByKey}
></div>

<style>
div {
  position: absolute;
  border-radius: 4px;
  cursor: ew-resize;
  pointer-events: auto;
  touch-action: none;
  -webkit-user-select: none;
  user-select: none;
}
[aria-orientation='vertical'] {
  cursor: ns-resize;
}
div:is(:hover, :active) {
  box-shadow: 0 0 0 2px var(--accent);
}
</style>
