<script lang="ts">
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { getMarkerPath } from './layout.ts';

/** Legend of the tiles of interleavings. */
interface Props {
  /** Name of each transaction. */
  names: readonly string[];
  /** Meaning of the number on a tile; absent if tiles have none. */
  numberMeaning?: string | undefined;
}
const { names, numberMeaning }: Props = $props();
</script>

<Legend
  colours={[
    ['fresh', 'correct'],
    ['danger', 'anomaly'],
  ]}
>
  {#each names as name, txn (txn)}
    <LegendItem meaning={name} width={10}><path d={getMarkerPath(txn, 4)} /></LegendItem>
  {/each}
  <LegendItem meaning="waits" width={10}><path class="waits" d={getMarkerPath(0, 4)} /></LegendItem>
  <LegendItem meaning="error" width={10}>
    <path class="cross" d="M-4 -4L4 4M4 -4L-4 4" />
  </LegendItem>
  {#if numberMeaning}<li>{numberMeaning}</li>{/if}
</Legend>

<style>
path {
  fill: var(--ink);
}
.waits {
  opacity: 0.45;
}
.cross {
  stroke: var(--danger);
  stroke-width: 2.6;
}
</style>
