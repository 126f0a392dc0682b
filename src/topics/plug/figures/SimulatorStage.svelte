<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { saveEngine } from '../engine/save.ts';
import { createAct } from './save/act.ts';
import FileSystemTable from './save/FileSystemTable.svelte';
import SaveBoard from './save/SaveBoard.svelte';
import SimulatorPanel from './save/SimulatorPanel.svelte';

/** The board with every control: writeback, the power failure, the program and the file system. */
const stage = getStage<typeof saveEngine>();
const { frame, frames, controller } = $derived(stage);
const save = $derived(frame.state);
const act = $derived(createAct(frame, controller));

/** Whether the editor is open. It takes the room of the settings. */
let isEditing = $state(false);
</script>

<SaveBoard
  {save}
  before={frames[frame.index - 1]?.state}
  results="crash-states"
  {act}
  isEditable
  minHeight={264}
  panelWidth={284}
  settings={isEditing ? undefined : settings}
>
  {#snippet panel()}<SimulatorPanel {save} {act} bind:isEditing />{/snippet}
</SaveBoard>

{#snippet settings()}
  <FileSystemTable {save} onchange={(id) => act?.({ type: 'file-system', id })} />
{/snippet}
