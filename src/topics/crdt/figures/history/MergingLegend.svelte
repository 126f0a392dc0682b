<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Letter from '#drawing/Letter.svelte';

/** Legend of the three panes. The event graph labels the authors. */
</script>

<Legend colours={[['calm', 'plain text']]}>
  <LegendItem meaning="this step" drawnAs=".letters.active">
    <Letter text="" author={1} height={14} state="active" />
  </LegendItem>
  <LegendItem meaning="hidden at the fork" drawnAs=".letters.compared">
    <Letter text="" author={0} height={14} state="compared" />
  </LegendItem>
  <LegendItem meaning="tombstone" drawnAs=".deleted">
    <Letter text="" author={1} height={14} state="deleted" />
  </LegendItem>
  <LegendItem meaning="Eg-walker’s version"><circle r="7" /></LegendItem>
  <LegendItem meaning="space" width={6}><circle class="space" r="1.5" /></LegendItem>
</Legend>

<style>
circle {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 2;
}
.space {
  fill: var(--ink);
  stroke: none;
}
</style>
