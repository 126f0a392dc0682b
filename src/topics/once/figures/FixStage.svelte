<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import MoveButtons from '#drawing/controls/MoveButtons.svelte';
import { getStage } from '#player/stage-context.ts';
import type { fixEngine } from '../games/fix-handler.ts';
import CaseTable from './CaseTable.svelte';
import { LineEditor, listTools, type Tool } from './line-editor.svelte.ts';

const stage = getStage<typeof fixEngine>();
const { frame, controller } = $derived(stage);
const game = $derived(frame.state);

const editor = new LineEditor(stage, (edit) => controller?.act({ type: 'edit', edit }));
const CONCEDE = { name: 'concede', label: 'No handler does better', action: 'concede' } as const;
const moves = $derived([
  ...listTools(game.subject.program).filter(
    ({ name }) => name !== `toggle-${game.config.lockedLine}`,
  ),
  ...(game.config.lockedLine === 'charge' ? [CONCEDE] : []),
]);
const act = (action: Tool['action'] | 'concede') =>
  action === 'concede' ? controller?.act({ type: 'concede' }) : editor.choose(action);
</script>

<div class="outcomes">
  <CaseTable subject={game.subject} editor={controller && editor} />
</div>
<div class="tools">
  <div class={{ covered: editor.prompt }}><MoveButtons {moves} act={controller && act} /></div>
  <div class={{ shown: editor.prompt }}>
    <b role="status">
      {#if editor.prompt}<span aria-hidden="true">↑&nbsp;</span>{editor.prompt}{/if}
    </b>
    {#if editor.prompt}<Button onclick={() => (editor.pending = null)}>Cancel</Button>{/if}
  </div>
</div>

<style>
.outcomes {
  display: grid;
  width: 100%;
  max-width: 640px;
  min-height: 280px;
  margin: 0 auto 10px;
}
.tools {
  position: relative;
}
.covered {
  visibility: hidden;
}
.shown {
  position: absolute;
  inset: 0;
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 12px;
  padding-inline: 14px 4px;
  border-radius: 6px;
  outline: 3px solid var(--accent);
  background: var(--accent-wash);
  font-size: 18px;
}
</style>
