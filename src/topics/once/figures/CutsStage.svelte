<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { BoardAction, boardEngine } from '../engine/board.ts';
import type { Cut } from '../engine/cuts.ts';
import CutBoard from './CutBoard.svelte';
import { LineEditor, listTools } from './line-editor.svelte.ts';

const { frame, scenario, controller }: StageProps<typeof boardEngine> = $props();
const board = $derived(frame.state);
const act = (action: BoardAction) => controller?.act(action);

const editor = new LineEditor((edit) => act({ type: 'edit', edit }));
$effect(() => {
  void frame;
  editor.pending = null;
});
const tools = $derived(listTools(board.subject.program));
const CONDITIONS: readonly BoardAction[] = [{ type: 'client' }, { type: 'hang-up' }];

function watch(cuts: readonly Cut[]) {
  act({ type: 'watch', cuts });
  controller?.playToEnd('story');
}

function choose({ currentTarget: select }: { currentTarget: HTMLSelectElement }) {
  const index = select.selectedIndex - 1;
  select.selectedIndex = 0;
  if (index < tools.length) editor.choose(tools[index]!.action);
  else act(CONDITIONS[index - tools.length]!);
}
</script>

<CutBoard view={board} editor={controller && editor} onwatch={controller && watch} />
<div class="bar by-hand" data-destructive={board.config.isHidden}>
  {#if controller && (board.run || board.showsPairs)}
    <button type="button" class="button" onclick={() => act({ type: 'tiles', pairs: false })}>
      Back to every cut
    </button>
  {:else if controller && board.revealStep === null}
    <select class="button" aria-label="Change the code" onchange={choose}>
      <option>Change the code…</option>
      {#each tools as { name, label } (name)}<option>{label}</option>{/each}
      {#each CONDITIONS as action (action.type)}<option>
          {scenario.engine.describe(board, action)}
        </option>{/each}
    </select>
    {#if board.subject.client === 'repeats'}
      <button type="button" class="button" onclick={() => act({ type: 'tiles', pairs: true })}>
        Two cuts
      </button>
    {/if}
    <span>Press a tile to watch it. Drag a line to move it.</span>
  {/if}
</div>

<style>
.bar {
  display: flex;
  align-items: center;
  gap: 8px;
  height: 44px;
  margin-top: 4px;
}
select {
  width: 192px;
}
span {
  margin-left: auto;
  color: var(--soft);
  font-size: 15px;
}
:global(html[data-js]:not([data-controls]) .inviting) .bar {
  visibility: hidden;
}
:global([data-min-font]) .bar {
  display: none;
}
@container (width < 680px) {
  span {
    display: none;
  }
}
</style>
