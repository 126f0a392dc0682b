<script lang="ts">
import { tick } from 'svelte';
import { toPercent } from '#drawing/percent.ts';
import type { TraversalAction } from '../../engine/traversal/engine.ts';
import type { PacketShape } from './scene.ts';

/** A button over each packet in flight, which opens the packet's menu. */
interface Props {
  packets: readonly PacketShape[];
  /** Height of the layout, to which the packets' `y` refers. */
  height: number;
  onact: (action: TraversalAction) => void;
}
const { packets, height, onact }: Props = $props();

/** The packet whose menu is open. Each frame has new shapes, so a step closes the menu. */
let picked = $state.raw<PacketShape | null>(null);
let layer: HTMLElement;

/** Closes the menu; after Escape, focus returns to the packet. */
async function closeMenu(byKey: boolean): Promise<void> {
  const id = picked?.id;
  picked = null;
  if (!byKey) return;
  await tick();
  layer.querySelector<HTMLElement>(`[data-packet="${id}"]`)?.focus();
}

function act(action: TraversalAction): void {
  picked = null;
  onact(action);
}
</script>

<div bind:this={layer}>
  {#each packets.filter(({ key }) => key !== null) as packet (packet.id)}
    <button
      type="button"
      class="token by-{packet.beside}"
      data-packet={packet.id}
      aria-label="Drop, delay or duplicate {packet.name}"
      style:left={toPercent(packet.x)}
      style:top={toPercent(packet.y / height)}
      style:--side={packet.side}
      style:--stack={packet.stackIndex}
      onclick={() => (picked = packet)}
    ></button>
  {/each}
</div>
{#if picked && packets.includes(picked)}
  {@const { key, name, x, y } = picked}
  {#await import('./PacketMenu.svelte') then { default: PacketMenu }}
    <PacketMenu
      packet={key!}
      {name}
      x={toPercent(x)}
      y={toPercent(y / height)}
      onact={act}
      onleave={closeMenu}
    />
  {/await}
{/if}

<style>
div button.token.token {
  width: 56px;
  height: 44px;
  margin: -22px -28px;
  scale: none;
}
</style>
