<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { LineEditor } from './line-editor.svelte.ts';

/** Instruction for the next press of a pending edit, over the top of the picture. */
const { editor }: { editor: LineEditor } = $props();
</script>

<div class={{ shown: editor.prompt }}>
  <b role="status">{editor.prompt}</b>
  {#if editor.prompt}
    <Button onclick={() => (editor.pending = null)}>Cancel</Button>
  {/if}
</div>

<style>
div {
  position: absolute;
}
.shown {
  inset: 0 0 auto;
  z-index: 2;
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
  padding: 2px 2px 2px 12px;
  border-radius: 6px;
  outline: 2px solid var(--accent);
  background: var(--accent-wash);
  font-size: 15px;
  line-height: 1.15;
}
</style>
