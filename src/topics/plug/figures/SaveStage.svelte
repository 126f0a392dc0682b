<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { saveEngine } from '../engine/save.ts';
import { getAnalysis } from '../engine/save-state.ts';
import FileSystemMenu from './FileSystemMenu.svelte';
import { createAct } from './save/act.ts';
import Guarantees from './save/Guarantees.svelte';
import SaveBoard from './save/SaveBoard.svelte';

/** The board with its crash states, for a fixed program. */
const stage = getStage<typeof saveEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const save = $derived(frame.state);
const act = $derived(createAct(frame, controller));
const isBeforeFailure = $derived(
  scenario.opening?.buttonLabel === 'Pull the plug' && save.callCount === save.config.calls.length,
);
</script>

<SaveBoard
  {save}
  before={frames[frame.index - 1]?.state}
  results="crash-states"
  {act}
  minHeight={200}
  panelPlace="below"
>
  {#snippet panel()}
    <div class="row" data-destructive={isBeforeFailure || undefined}>
      <Guarantees analysis={getAnalysis(save)} />
      {#if act}
        <div class="by-hand">
          <FileSystemMenu
            value={save.fileSystem}
            onchange={(id) => act({ type: 'file-system', id })}
          />
        </div>
      {/if}
    </div>
  {/snippet}
</SaveBoard>

<style>
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 24px;
}
/* Above the text of a phone, the state is one line. All controls has the file systems. */
@media (width < 600px) {
  .by-hand {
    order: -1;
  }

  :global(.teaching) .row {
    margin-block: -5px;

    .by-hand {
      display: none;
    }
  }
}
</style>
