<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import { locatePointer } from '#drawing/pointer.ts';
import type { DeviceOption } from '../../engine/custom-network/device-chain.ts';

/** Palette of devices to add by click or drag. `held` is the one picked up, and `hold` sets it. */
interface Props {
  options: readonly { readonly piece: DeviceOption; readonly fits: boolean }[];
  held: DeviceOption | null;
  hold: (piece: DeviceOption | null, byKey: boolean) => void;
  /** Called when a drag ends, with viewport coordinates. */
  drop: (x: number, y: number) => void;
}
const { options, held, hold, drop }: Props = $props();

/** CSS pixels that a press may wander without being a drag. */
const DRAG_THRESHOLD_PX = 6;
let dragOffset = $state.raw<{ readonly x: number; readonly y: number } | null>(null);

/** Touch scrolls instead of dragging; there the reader taps the device and then a plus. */
function startDrag(event: PointerEvent, piece: DeviceOption) {
  if (event.pointerType === 'touch' || event.button !== 0) return;
  const button = event.currentTarget as HTMLElement;
  const scale = button.getBoundingClientRect().width / button.offsetWidth;
  const [fromX, fromY] = locatePointer(event);
  const follow = (move: PointerEvent) => {
    const [x, y] = locatePointer(move, button);
    const offset = { x: (x - fromX) / scale, y: (y - fromY) / scale };
    if (!dragOffset && Math.hypot(offset.x, offset.y) < DRAG_THRESHOLD_PX) return;
    if (!dragOffset) hold(piece, false);
    dragOffset = offset;
  };
  const end = (release: PointerEvent) => {
    window.removeEventListener('pointermove', follow);
    window.removeEventListener('pointerup', end);
    window.removeEventListener('pointercancel', end);
    if (dragOffset && release.type === 'pointerup') drop(...locatePointer(release, button));
    dragOffset = null;
  };
  window.addEventListener('pointermove', follow);
  window.addEventListener('pointerup', end);
  window.addEventListener('pointercancel', end);
}
</script>

<div class="tray by-hand" role="group" aria-label="Add a device between A and B">
  <span>{held ? 'Where?' : 'Add'}</span>
  {#each options as { piece, fits } (piece.id)}
    <Button
      class={{ dragged: dragOffset && held === piece }}
      isPressed={held === piece}
      disabled={!fits}
      style={dragOffset && held === piece
        ? `translate: ${dragOffset.x}px ${dragOffset.y}px`
        : undefined}
      onpointerdown={(event) => startDrag(event, piece)}
      onclick={(event) => hold(held === piece ? null : piece, event.detail === 0)}
    >
      {piece.title}
    </Button>
  {/each}
</div>

<style>
.tray {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  margin-bottom: 6px;
  -webkit-user-select: none;
  user-select: none;
}
span {
  min-width: 3.6em;
}
.tray > :global(.dragged) {
  z-index: 3;
  pointer-events: none;
  cursor: grabbing;
}
@container (max-width: 559px) {
  span {
    flex-basis: 100%;
  }
}
</style>
