<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { BoardAction, boardEngine } from '../engine/board.ts';
import type { Cut } from '../engine/cuts.ts';
import CutBoard from './CutBoard.svelte';
import CutTools from './CutTools.svelte';
import { LineEditor, listTools } from './line-editor.svelte.ts';

const { frame, scenario, controller }: StageProps<typeof boardEngine> = $props();
const board = $derived(frame.state);
const act = (action: BoardAction) => controller?.act(action);

const editor = new LineEditor((edit) => act({ type: 'edit', edit }));
$effect(() => {
  void frame;
  editor.pending = null;
});
const CONDITIONS: readonly BoardAction[] = [{ type: 'client' }, { type: 'hang-up' }];
const entries = $derived([
  ...listTools(board.subject.program).map(({ label, action }) => ({
    label,
    run: () => editor.choose(action),
  })),
  ...CONDITIONS.map((action) => ({
    label: scenario.engine.describe(board, action),
    run: () => act(action),
  })),
]);

function watch(cuts: readonly Cut[]) {
  act({ type: 'watch', cuts });
  controller?.playToEnd('story');
}
</script>

<CutBoard
  view={board}
  editor={controller && editor}
  onwatch={controller && watch}
  panel={controller && panel}
/>

{#snippet panel()}
  <CutTools {board} {entries} onback={() => act({ type: 'tiles', pairs: false })}>
    {#if board.subject.client === 'repeats'}
      <button type="button" onclick={() => act({ type: 'tiles', pairs: true })}>Two cuts</button>
    {/if}
  </CutTools>
{/snippet}
