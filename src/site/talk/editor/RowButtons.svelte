<!-- @component The buttons that move and remove a slide or a section. -->
<script lang="ts">
import type { Edit } from '#player/talk/my-talk.ts';
import { type Editor, getControlId } from './editor.svelte.ts';

interface Props {
  editor: Editor;
  id: string;
  /** Object of the buttons' names, such as “slide 3”. */
  name: string;
  isFirst: boolean;
  isLast: boolean;
  move: (id: string, by: 1 | -1) => Edit;
  onremove: () => void;
}
const { editor, id, name, isFirst, isLast, move, onremove }: Props = $props();

function press(direction: 'up' | 'down'): void {
  // The row may be destroyed by the move, and its properties with it.
  const [list, moved] = [editor, id];
  if (list.apply(move(moved, direction === 'up' ? -1 : 1))) void list.focus(moved, direction);
}
</script>

{#each ['up', 'down'] as const as direction (direction)}
  <button
    type="button"
    class="button arrow"
    id={getControlId(id, direction)}
    title="Move {direction}"
    aria-label="Move {name} {direction}"
    aria-disabled={direction === 'up' ? isFirst : isLast}
    onclick={() => press(direction)}
  >
    <svg viewBox="0 0 14 14" width="14" height="14" class={direction} aria-hidden="true">
      <path d="M7 13V2M2 7l5-5 5 5" />
    </svg>
  </button>
{/each}
<button
  type="button"
  class="button"
  id={getControlId(id, 'remove')}
  aria-label="Remove {name}"
  onclick={onremove}
>
  Remove
</button>

<style>
.arrow {
  display: grid;
  place-items: center;
  min-width: var(--control-height);
}
svg {
  fill: none;
  stroke: currentColor;
  stroke-width: 2;
}
.down {
  rotate: 180deg;
}
</style>
