<script lang="ts">
import type { ComponentProps } from 'svelte';
import Toggle from '#drawing/controls/Toggle.svelte';

/** Switch for which off is an ordinary state, so that it lacks the colour of a broken rule. */
const props: ComponentProps<typeof Toggle> = $props();
</script>

<div class="by-hand"><Toggle {...props} /></div>

<style>
div :global(button[role='switch'][aria-checked='false']) {
  --track: var(--edge);
  color: var(--ink);
  font-weight: 400;
}
</style>
