<script lang="ts">
import type { Snippet } from 'svelte';

/**
 * HTML part of a figure, with default styles for text and tables. A component's own styles
 * take precedence.
 */
const { children }: { children: Snippet } = $props();
</script>

<div class="panel">{@render children()}</div>

<style>
.panel {
  container-type: inline-size;
  padding: 8px 12px;
  border-radius: 4px;
  background: var(--card);
  font-size: 14px;
  line-height: 1.35;
}
:global(.stage) > .panel {
  margin-top: 8px;
}
:global(:where(.panel) h3) {
  font: 700 14px / 1.35 var(--sans);
  letter-spacing: 0;
}
:global(:where(.panel text)) {
  fill: var(--ink);
}
:global(:where(.panel) p) {
  margin: 4px 0;
}
:global(:where(.panel) table) {
  width: 100%;
  border-collapse: collapse;
  font-size: 14px;
}
:global(:where(.panel) th) {
  padding: 3px 6px 3px 0;
  font-size: 13px;
  font-weight: 600;
  color: var(--soft);
  text-align: left;
}
:global(:where(.panel) td) {
  padding: 3px 6px 3px 0;
  border-top: 1px solid var(--rule);
}
</style>
