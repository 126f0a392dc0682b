<script lang="ts">
/** Makes the whole picture a slider's track, with the lookup line as its thumb. */
interface Props {
  /** Key of the lookup line, as a fraction of the key space. */
  lookup: number;
  keyCount: number;
}
let { lookup = $bindable(), keyCount }: Props = $props();

let track: HTMLElement;
let start = { clientX: 0, clientY: 0 };

function moveTo({ clientX }: MouseEvent): void {
  const { left, width } = track.getBoundingClientRect();
  lookup = Math.max(0, Math.min(1 - 1 / keyCount, (clientX - left) / width));
}

/** A native slider would follow a touch at once, even one that goes on to scroll the page. */
function drag(event: PointerEvent): void {
  const isSideways =
    Math.abs(event.clientX - start.clientX) > Math.abs(event.clientY - start.clientY);
  if (track.hasPointerCapture(event.pointerId) && (isSideways || event.pointerType === 'mouse'))
    moveTo(event);
}

function press(event: PointerEvent): void {
  start = event;
  track.setPointerCapture(event.pointerId);
  drag(event);
}
</script>

<!-- The slider inside serves keyboards and screen readers. -->
<!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events -->
<div
  class="by-hand"
  bind:this={track}
  onpointerdown={press}
  onpointermove={drag}
  onclick={(event) => event.target === track && moveTo(event)}
>
  <input
    type="range"
    aria-label="Key of the lookup"
    max={keyCount - 1}
    step="20"
    bind:value={() => Math.round(lookup * keyCount), (key) => (lookup = key / keyCount)}
  />
</div>

<style>
div,
input {
  position: absolute;
  inset: 0;
}
div {
  cursor: ew-resize;
  touch-action: pan-y;
  -webkit-user-select: none;
  user-select: none;
  pointer-events: auto;
}
div > input {
  width: 100%;
  height: 100%;
  margin: 0;
  opacity: 0;
  pointer-events: none;
}
</style>
