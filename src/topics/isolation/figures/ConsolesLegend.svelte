<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import EnterKey from './EnterKey.svelte';

/** Legend of `Consoles`. */
const { canSend }: { canSend: boolean } = $props();
</script>

<Legend colours={[['active', 'this step']]}>
  <LegendItem meaning="the version that a console sees">
    <path d="M-9 0H4" /><circle cx="4" r="4" />
  </LegendItem>
  {#if canSend}
    <LegendItem meaning="press a console to send its next line" width={22}>
      <g transform="translate(10.5)"><EnterKey /></g>
    </LegendItem>
  {/if}
</Legend>

<style>
path {
  stroke: var(--a);
  stroke-width: 2.5;
}
circle {
  fill: var(--a);
}
</style>
