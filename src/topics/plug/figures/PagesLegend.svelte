<script lang="ts">
import type { Snippet } from 'svelte';
import Legend from '#drawing/Legend.svelte';

/** Legend of old and new pages, followed by a figure's own entries. */
const { children }: { children?: Snippet } = $props();
</script>

<Legend
  colours={[
    ['calm', 'old page'],
    ['active', 'new page'],
  ]}
>
  {@render children?.()}
</Legend>
