<script lang="ts">
import type { Snippet } from 'svelte';

/** Sliders and switches at the bottom of a stage's overlay. Hidden until the reader's first press. */
const { children }: { children: Snippet } = $props();
</script>

<fieldset aria-label="Settings">{@render children()}</fieldset>

<style>
fieldset {
  position: absolute;
  inset: auto 0 0 calc(-1 * var(--names, 0px));
  display: flex;
  flex-wrap: wrap;
  column-gap: 24px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
  font-size: 15px;
  white-space: nowrap;
}
:global(html[data-js]:not([data-controls]) .inviting) fieldset {
  visibility: hidden;
}
@media print {
  fieldset {
    display: none;
  }
}
</style>
