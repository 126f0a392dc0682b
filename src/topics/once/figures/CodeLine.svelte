<script lang="ts">
import type { LineEditor } from './line-editor.svelte.ts';

/** One line of a handler. With an editor it is moved by two presses, or dragged with a mouse. */
interface Props {
  name: string;
  index: number;
  text: string;
  isCurrent: boolean;
  editor: LineEditor | undefined;
}
const { name, index, text, isCurrent, editor }: Props = $props();
const isSelected = $derived(editor?.selectedLine === index);
</script>

{#snippet code()}
  {#each text.split(/(?<=\()/) as part, i (i)}{part}<wbr />{/each}
{/snippet}

{#if editor}
  <button
    type="button"
    class={['code has-content', { current: isCurrent, awaited: editor.pending && !isSelected }]}
    data-name="line-{name}"
    aria-label="Line {index + 1}: {text}"
    aria-pressed={isSelected}
    onclick={() => editor.press(index)}
    onpointerdown={() => (editor.dragged = index)}
    onpointerleave={({ pointerType }) => pointerType === 'mouse' && editor.leave(index)}
    onpointerup={() => editor.drop(index)}
  >
    <span>{@render code()}</span>
  </button>
{:else}
  <div class={['code', { current: isCurrent }]}><span>{@render code()}</span></div>
{/if}

<style>
.code {
  display: grid;
  place-items: center;
  width: 100%;
  min-width: 0;
  height: 100%;
  min-height: 0;
  padding: 0 1px;
  border: 1px solid var(--edge);
  border-radius: 4px;
  background: var(--card);
  color: var(--ink);
  font: 700 var(--code-size, 13px) / 1.1 var(--code-font, var(--mono));
  text-align: center;
  white-space: normal;
}
button {
  cursor: grab;
}
.current {
  border-color: var(--active-line);
  background: var(--active-wash);
}
.awaited {
  border: 2px dashed var(--accent);
}
.code[aria-pressed='true'] {
  border: 2px solid var(--accent);
  background: var(--accent-wash);
}
</style>
