<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Letter from '#drawing/Letter.svelte';

/** Legend of a reported merge, or of a custom case, whose texts are not drawn as tiles. */
const { isCustom }: { isCustom: boolean } = $props();
</script>

<Legend colours={isCustom ? [['accent-wash', 'inserted']] : []}>
  {#if isCustom}
    <LegendItem meaning="deleted" width={10}><text class="deleted" y="5">x</text></LegendItem>
  {:else}
    <LegendItem meaning="base text">
      <rect x="-7" y="-8" width="14" height="16" rx="2" />
    </LegendItem>
    <LegendItem meaning="Ada inserts"><Letter text="" author={0} height={15} /></LegendItem>
    <LegendItem meaning="Ben inserts"><Letter text="" author={1} height={15} /></LegendItem>
    <LegendItem meaning="deleted" drawnAs="g.gone">
      <Letter text="" author={1} height={15} state="deleted" />
    </LegendItem>
  {/if}
  <LegendItem meaning="unexpected" width={10}><text class="unexpected" y="5">x</text></LegendItem>
  <LegendItem meaning="line break" width={10}><text y="5">¶</text></LegendItem>
</Legend>

<style>
rect {
  fill: var(--paper);
  stroke: var(--edge);
}
text {
  font-weight: 700;
  fill: var(--ink);
  text-anchor: middle;
}
.deleted {
  fill: var(--danger-ink);
  text-decoration: line-through;
}
.unexpected {
  fill: var(--danger-ink);
  text-decoration: underline;
}
</style>
