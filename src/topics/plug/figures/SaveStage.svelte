<script lang="ts">
import Switch from '#drawing/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import { FILE_SYSTEM_IDS, FILE_SYSTEMS } from '../engine/file-systems.ts';
import type { saveEngine } from '../engine/save.ts';
import { getAnalysis } from '../engine/save-state.ts';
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
          <Switch
            label="File system"
            options={FILE_SYSTEM_IDS.map((id) => [id, FILE_SYSTEMS[id].label] as const)}
            value={save.fileSystem}
            onchange={(id) => id !== save.fileSystem && act({ type: 'file-system', id })}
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
  :global(.teaching) .row {
    margin-block: -5px;

    .by-hand {
      display: none;
    }
  }
}
</style>
