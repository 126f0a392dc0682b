<script lang="ts">
import type { Snippet } from 'svelte';

/** Buttons that share the width of their container. A text that does not fit takes two lines. */
interface Props {
  /** Name of the group for screen readers. */
  label?: string | undefined;
  /** Number of equal columns. Default: one row, in which longer texts get more room. */
  columns?: number | undefined;
  children: Snippet;
}
const { label, columns, children }: Props = $props();
</script>

<div
  class={['button-row by-hand', { columns }]}
  role={label && 'group'}
  aria-label={label}
  style:--columns={columns}
>
  {@render children()}
</div>

<style>
.button-row {
  display: flex;
  flex: auto;
  gap: 4px;
  min-width: 0;
}
.columns {
  display: grid;
  grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
  /* With `auto` rows, WebKit keeps the height that a button has in a column of width 0. */
  grid-auto-rows: minmax(min-content, auto);
}
.button-row > :global(.button) {
  flex: auto;
  padding-inline: 4px;
  line-height: 1.1;
  white-space: normal;
}
</style>
