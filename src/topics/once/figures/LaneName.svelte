<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { type Layout, splitInTwo } from './layout.ts';

/** Name of a lane, to its left or above it. */
interface Props {
  layout: Layout;
  lane: number;
  text: string;
  /** Eyes of a machine beside the name; absent for none. */
  eyes?: 'open' | 'shut';
}
const { layout, lane, text, eyes }: Props = $props();
const cell = $derived(layout.getCell(0, lane));
const [first, second] = $derived(splitInTwo(text));
</script>

{#if layout.id === 'across'}
  <g class="margin">
    {#if eyes}<g transform="translate(12 {cell.centreY - 2})">
        <Machine width={22} isSilent={eyes === 'shut'} />
      </g>{/if}
    <text class="lane" x="34" y={cell.centreY - 2} dy="-0.2em">
      {`${first} `}<tspan x="34" dy="1.1em">{second}</tspan>
    </text>
  </g>
{:else}
  <text class="column" x={cell.centreX} y="11">
    {first}<tspan x={cell.centreX} dy="13">{` ${second}`}</tspan>
  </text>
{/if}

<style>
.margin {
  translate: calc(-1 * var(--names));
}
.column {
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
</style>
