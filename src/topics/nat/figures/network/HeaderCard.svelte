<script lang="ts">
import type { Header } from './focus.ts';

/** Header of the current packet in a wide picture, centred on the origin. */
interface Props {
  header: Header;
  /** Direction of travel if the card itself stands for the packet; else `null`. */
  direction: 'left' | 'right' | null;
}
const { header, direction }: Props = $props();

const OUTLINES = {
  left: 'M112 -33H-112L-130 0 -112 33H112z',
  right: 'M-112 -33H112L130 0 112 33H-112z',
  none: 'M-112 -33H112V33H-112z',
} as const;
</script>

<g class="full header {header.kind}" class:moving={direction}>
  <path d={OUTLINES[direction ?? 'none']} />
  {#if header.kind === 'none'}
    <text class="small" y="5" text-anchor="middle">{header.title}</text>
  {:else}
    <text class="title" x="-104" y="-15">{header.title}</text>
    <text class="field" x="104" y="-15" text-anchor="end">{header.protocol}</text>
  {/if}
  {#each header.fields as { name, value, before }, i (i)}
    {#if before}<rect x="-79" y={20 * i - 9} width="187" height="19" rx="3" />{/if}
    <text class="field" x="-104" y={20 * i + 5}>{name}</text>
    <text
      class="value"
      class:rewritten={before}
      class:long={value.length > 21}
      data-field={name}
      x="-75"
      y={20 * i + 5}
    >
      {value}
    </text>
  {/each}
  {#if header.note}
    <text class="small halo" y="50" text-anchor="middle">
      {header.note.text} <tspan class="mono">{header.note.address}</tspan>
    </text>
  {/if}
</g>

<style>
path {
  fill: var(--card);
  stroke: var(--edge);
  stroke-width: 1.5;
  stroke-linejoin: round;
}
.none path {
  fill: var(--board);
  stroke: var(--rule);
  stroke-dasharray: 4 4;
}
.packet path {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.moving path {
  fill: var(--active);
}
.moving :is(.title, .field, .value) {
  fill: var(--on-active);
}
.dropped path {
  stroke: var(--danger);
  stroke-dasharray: 6 4;
}
.title {
  font-size: 14px;
  font-weight: 700;
}
.field {
  font-size: 13px;
}
.value {
  font: 14.5px var(--mono);
}
.value,
.mono {
  letter-spacing: -0.04em;
}
.long {
  font-size: 12px;
  letter-spacing: -0.09em;
}
rect {
  fill: var(--card);
  stroke: var(--active-line);
}
.header .value.rewritten {
  font-weight: 750;
  fill: var(--ink);
}
</style>
