<script lang="ts">
import type { Snippet } from 'svelte';

/** A program beside its picture; above it in a narrow figure. */
interface Props {
  /** Height of the picture, in CSS pixels. */
  height: number;
  program: Snippet;
  children: Snippet;
}
const { height, program, children }: Props = $props();
</script>

<div class="desk" style:--height="{height}px">
  <div class="program">{@render program()}</div>
  <div class="board">{@render children()}</div>
</div>

<style>
.desk {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px 26px;
}
.board {
  container-type: inline-size;
}
@container (width >= 700px) {
  .desk {
    grid-template-columns: max(260px, 14.5 * var(--min-font, 0px)) minmax(0, 1fr);
  }
  .program {
    height: var(--height);
  }
}
</style>
