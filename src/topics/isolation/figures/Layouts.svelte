<script lang="ts">
import type { Snippet } from 'svelte';
import { LAYOUTS, type Layout } from './layout.ts';

/** Renders its children once per layout; CSS displays one of the two. */
interface Props {
  /** Whether to wrap in HTML instead of SVG elements, for overlays. */
  html?: boolean;
  children: Snippet<[Layout]>;
}
const { html = false, children }: Props = $props();
</script>

{#each LAYOUTS as layout (layout)}
  {#if html}<div class={layout}>{@render children(layout)}</div>{:else}<g class={layout}>
      {@render children(layout)}
    </g>{/if}
{/each}

<style>
.narrow {
  display: none;
}
@container (max-width: 759px) {
  .narrow {
    display: inline;
  }
  div.narrow {
    display: block;
  }
  .wide {
    display: none;
  }
}
</style>
