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
  padding: 14px 30px 20px;
  font-size: 15px;
  line-height: 1.4;
}
:global(:where(.panel) h3) {
  font-size: 18px;
  letter-spacing: -0.02em;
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
  font-size: 15px;
}
:global(:where(.panel) th) {
  padding: 4px 6px;
  font-weight: 400;
  color: var(--soft);
  text-align: left;
}
:global(:where(.panel) td) {
  padding: 4px 6px;
  border-top: 1px solid var(--rule);
}
@container (max-width: 600px) {
  .panel {
    padding: 12px 18px 16px;
  }
}
</style>
