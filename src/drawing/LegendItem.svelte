<script lang="ts">
import type { Snippet } from 'svelte';

/** Entry of a `Legend`: a small drawing, centred on its origin, and its meaning. */
interface Props {
  meaning: string;
  /** Width of the drawing in CSS pixels. Its height is 18. */
  width?: number;
  children: Snippet;
}
const { meaning, width = 18, children }: Props = $props();
</script>

<li>
  <svg {width} height="18" viewBox="{-width / 2} -9 {width} 18" aria-hidden="true">
    {@render children()}
  </svg>
  {meaning}
</li>

<style>
svg {
  flex: none;
  overflow: visible;
}
</style>
