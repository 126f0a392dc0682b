<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import SequenceKey from '#drawing/sequence/SequenceKey.svelte';

/** Legend of the sequence diagram and, unless the figure has no failures, of the table of cases. */
const { hasCases = true }: { hasCases?: boolean } = $props();
</script>

<Legend colours={[['active-wash', 'this step']]}>
  <SequenceKey kind="planned" meaning="not run yet" />
  {#if hasCases}
    <LegendItem meaning="crash point" width={16}><circle r="7" /></LegendItem>
    <LegendItem meaning="transaction" width={6}>
      <rect class="transaction" x="-3" y="-8" width="6" height="16" />
    </LegendItem>
    <LegendItem meaning="selected case" width={16}>
      <rect class="selected" x="-7" y="-6" width="14" height="12" rx="3" />
    </LegendItem>
  {/if}
</Legend>

<style>
circle {
  fill: var(--card);
  stroke: var(--danger-ink);
}
.transaction {
  fill: var(--accent);
}
.selected {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
}
</style>
