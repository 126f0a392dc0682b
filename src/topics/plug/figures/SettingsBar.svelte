<script lang="ts">
import type { Snippet } from 'svelte';

/** Switches and sliders under a picture. Hidden during an invitation, and on a slide. */
const { children }: { children: Snippet } = $props();
</script>

<div class="settings by-hand">{@render children()}</div>

<style>
.settings {
  display: flex;
  flex-wrap: wrap;
  gap: 3px 24px;
  margin-top: 4px;
  font-size: 15px;
}
:global(html[data-js]:not([data-controls]) .inviting) .settings,
:global(html[data-controls='none']) .settings :global(input) {
  visibility: hidden;
}
:global(:is(html:not([data-js]), [data-min-font])) .settings {
  display: none;
}
@container (width < 640px) {
  .settings {
    flex-direction: column;
    font-size: 13px;
  }
}
</style>
