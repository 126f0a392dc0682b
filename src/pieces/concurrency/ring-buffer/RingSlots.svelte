<script lang="ts">
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import type { Ring } from './engine.ts';

/** One ring as a row of slots, with its counters. Horizontal values are fractions of the picture. */
interface Props {
  title: string;
  ring: Ring;
  /** The same ring in the previous frame. */
  previous: Ring;
  left: number;
  width: number;
  y: number;
}
const { title, ring, previous, left, width, y }: Props = $props();
const { slots, read, write } = $derived(ring);

const PADDING = 0.008;
const pitch = $derived((width - PADDING) / slots.length);
const getCentre = (count: number) =>
  toPercent(left + PADDING / 2 + ((count % slots.length) + 0.5) * pitch);

describePicture(() => ({
  [`${title}, read = ${read}, write = ${write}`]: slots.map(
    (slot, i) =>
      `slot ${i}: ${slot ? `${slot.record}, ${slot.isCommitted ? 'committed' : 'reserved'}` : 'free'}`,
  ),
}));
</script>

<rect class="well" x={toPercent(left)} {y} width={toPercent(width)} height="126" rx="4" />
<text x={toPercent(left)} dx="6" y={y + 18}>
  <tspan font-weight="700">{title}</tspan>
  <tspan class={{ 'is-wide-only': width < 1 }}>(slot = counter mod {slots.length})</tspan>
</text>
{#if write - read === slots.length}
  <text class="wrong" x={toPercent(left + width)} dx="-6" y={y + 18} text-anchor="end">full</text>
{/if}
<text class="small counter" data-shared-id="{title} write" x={getCentre(write)} y={y + 39}>
  write = {write} ▾
</text>
{#each slots as slot, i (i)}
  {const isChanged = $derived(slot !== previous.slots[i])}
  <DataCell
    name="{title} {i}"
    left={left + PADDING + i * pitch}
    width={pitch - PADDING}
    y={y + 45}
    height={42}
    heading="slot {i}"
    text={slot?.record ?? 'free'}
    tone={!slot ? 'empty' : isChanged ? 'active' : slot.isCommitted ? 'data' : 'plain'}
  />
  {#if slot}
    <text class="small" x={getCentre(i)} y={y + 101} text-anchor="middle">
      {slot.isCommitted ? 'committed' : 'reserved'}
    </text>
  {/if}
{/each}
<text class="small counter" data-shared-id="{title} read" x={getCentre(read)} y={y + 119}>
  read = {read} ▴
</text>

<style>
text.small.counter {
  fill: var(--accent);
  font-weight: 700;
  text-anchor: middle;
}
</style>
