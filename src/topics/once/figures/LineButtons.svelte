<script lang="ts">
import { getLabel, type Subject } from '../engine/board-state.ts';
import { getBaseLine } from '../engine/program.ts';
import { type Layout, placeOn } from './layout.ts';
import type { LineEditor } from './line-editor.svelte.ts';

/** Overlay buttons on a program's lines. A line is moved by two presses, or dragged with a mouse. */
const { subject, layout, editor }: { subject: Subject; layout: Layout; editor: LineEditor } =
  $props();

/** Index of the dragged line; `null` without a drag. */
let dragged: number | null = null;

function drop(index: number) {
  if (dragged !== null && dragged !== index) editor.move(dragged, index);
}
</script>

<svelte:window onpointerup={() => (dragged = null)} />
<div>
  {#each subject.program as line, i (getBaseLine(line))}
    <button
      type="button"
      data-name="line-{getBaseLine(line)}"
      aria-label="Line {i + 1}: {getLabel(subject, line)}"
      aria-pressed={editor.selectedLine === i}
      style={placeOn(layout.getLine(i))}
      onclick={() => editor.press(i)}
      onpointerdown={() => (dragged = i)}
      onpointerleave={({ pointerType }) =>
        dragged === i && pointerType === 'mouse' && (editor.pending = { kind: 'move', from: i })}
      onpointerup={() => drop(i)}
    ></button>
  {/each}
</div>

<style>
div button[aria-pressed] {
  cursor: grab;
}
</style>
