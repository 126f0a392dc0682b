<script lang="ts">
import type { Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import AttemptTile from './AttemptTile.svelte';

/** Legend of the tiles in a server's queue and workers, followed by a figure's own entries. */
interface Props {
  /** Meanings of a later attempt and of an abandoned one. */
  retry?: string;
  abandoned?: string;
  children?: Snippet;
}
const { retry = 'retry', abandoned = 'timed out', children }: Props = $props();
</script>

<Legend>
  <LegendItem meaning="first attempt" width={14}>
    <AttemptTile size={13} isRetry={false} />
  </LegendItem>
  <LegendItem meaning={retry} width={14}><AttemptTile size={14} isRetry /></LegendItem>
  <LegendItem meaning={abandoned} drawnAs=".abandoned" width={14}>
    <AttemptTile size={13} isRetry={false} isAbandoned />
  </LegendItem>
  {@render children?.()}
</Legend>
