<script lang="ts">
import type { Snippet } from 'svelte';

/** Sliders and switches at the bottom of a stage's overlay. */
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
@media print {
  fieldset {
    display: none;
  }
}
</style>
