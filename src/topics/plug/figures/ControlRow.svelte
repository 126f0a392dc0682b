<script lang="ts">
import type { Snippet } from 'svelte';

/** Wrapping row of switches and sliders in a panel. */
const { children }: { children: Snippet } = $props();
</script>

<div class="by-hand">{@render children()}</div>

<style>
div {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 24px;
}
div > :global(label) {
  flex: 1;
}
</style>
