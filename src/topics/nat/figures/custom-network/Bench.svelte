<script lang="ts">
import {
  DEVICE_SLOTS,
  type DeviceSlot,
  getSlotSide,
  type InsertionPoint,
} from '../../engine/custom-network/device-chain.ts';
import type { Layout } from '../network/layout.ts';

/** Overlay with a button on each device, and a plus at each insertion point. */
interface Props {
  layout: Layout;
  selectedDevice: DeviceSlot | null;
  insertionPoints: readonly InsertionPoint[];
  onselect: (slot: DeviceSlot | null) => void;
  oninsert: (gap: InsertionPoint) => void;
}
const { layout, selectedDevice, insertionPoints, onselect, oninsert }: Props = $props();

/** Half of the line is on each side of what stands in the middle. */
const MIDDLE = 0.5;
/** A machine’s width, in CSS pixels. */
const MACHINE = 56;
const xOf = (slot: DeviceSlot) => layout.walls.find(({ id }) => id === slot)?.x ?? null;

/** Halfway between its neighbours: a share of the picture, and CSS pixels from there. */
function getInsertionLeft({ slot, displaces }: InsertionPoint): string {
  if (slot === 'carrier') return `${MIDDLE * 100}%`;
  const places = DEVICE_SLOTS.map((each) => (each === 'carrier' ? MIDDLE : xOf(each)));
  const at = DEVICE_SLOTS.indexOf(slot);
  const isA = getSlotSide(slot) === 'a';
  const before = places.slice(0, displaces && !isA ? at + 1 : at).findLast((x) => x !== null);
  const after = places.slice(displaces && isA ? at : at + 1).find((x) => x !== null);
  const edge = before === undefined ? MACHINE / 2 : after === undefined ? -MACHINE / 2 : 0;
  return `calc(${50 * ((before ?? 0) + (after ?? 1))}% + ${edge}px)`;
}
</script>

<div class="bench">
  {#if layout.shared}
    {@render device('carrier', layout.shared.name, '50%', true)}
  {/if}
  {#each layout.walls as { id, x, name } (id)}
    {@render device(id as DeviceSlot, name, `${x * 100}%`, false)}
  {/each}
  {#each insertionPoints as gap (`${gap.slot} ${gap.displaces}`)}
    <button
      type="button"
      class="gap"
      data-gap="{gap.slot} {gap.displaces}"
      aria-label={gap.slot === 'carrier'
        ? 'Insert in front of both hosts'
        : `Insert here, on ${getSlotSide(gap.slot)!.toUpperCase()}’s side`}
      style:left={getInsertionLeft(gap)}
      onclick={() => oninsert(gap)}
    >
      <span>+</span>
    </button>
  {/each}
</div>

{#snippet device(slot: DeviceSlot, name: string, x: string, roof: boolean)}
  <button
    type="button"
    class="device"
    class:roof
    data-device={slot}
    aria-pressed={selectedDevice === slot}
    aria-label="Settings of {name}"
    style:left={x}
    onclick={() => onselect(selectedDevice === slot ? null : slot)}
  ></button>
{/snippet}

<style>
button {
  translate: -50%;
}
.device {
  top: 2px;
  width: 52px;
  height: calc(100% - 4px);
}
/* The picture shows it. */
[aria-pressed='true']:not(:focus-visible) {
  box-shadow: none !important;
}
.roof {
  top: 76px;
  width: 50%;
  height: 44px;
}
.gap {
  top: 28%;
  width: 44px;
  height: 48%;
}
span {
  display: grid;
  place-items: center;
  height: 100%;
  border: 2px dashed var(--accent);
  border-radius: 5px;
  background: var(--board);
  color: var(--accent);
  font-size: 26px;
  font-weight: 700;
}
@container (max-width: 559px) {
  .device {
    width: 40px;
  }
  .gap {
    width: 28px;
  }
}
</style>
