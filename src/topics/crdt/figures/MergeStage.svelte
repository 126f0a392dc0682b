<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { getText } from '../engine/algorithm.ts';
import type { sessionEngine } from '../engine/session/engine.ts';
import { getReplica } from '../engine/session/references.ts';
import { splitIntoRuns } from '../engine/structure.ts';
import AlgorithmSwitch from './session/AlgorithmSwitch.svelte';
import { AlgorithmChoice } from './session/algorithm-choice.svelte.ts';
import { createPanels } from './sideways/panels.ts';
import RunLegend from './sideways/RunLegend.svelte';
import RunPicture from './sideways/RunPicture.svelte';

/** Both replicas' trees while they differ, the runs that pass between them, and both results. */
const stage = getStage<typeof sessionEngine>();
const { frame, previous, frames, controller } = $derived(stage);
const { config } = $derived(frames[0]!.state);
const choice = new AlgorithmChoice(stage);
const hasSwitch = $derived(controller && choice.options.length > 1);
const MAX_ROWS = 11;
const panels = $derived(
  createPanels(
    { frame, previous, maxRows: MAX_ROWS, selection: controller?.selection },
    choice.compared,
    choice.shown,
  ),
);
const isUnused = $derived(panels[0]!.author === null);

/** The end of the run decides the layout, so that it stays the same while the run is stepped. */
const finalDoc = $derived.by(() => {
  const { state } = frames.at(-1)!;
  return getReplica(state, 0, state.focusedAuthor).doc;
});
const minRows = $derived(Math.min(MAX_ROWS, splitIntoRuns(finalDoc).length));
/** Several lines that are short enough for a column beside the tree. */
const LIST = /^(.{1,8}\n){2,}$/;
</script>

<RunPicture
  {panels}
  height={choice.compared.length === 1 ? 250 : config.detail === 'edits' ? 280 : 320}
  {minRows}
  maxRows={MAX_ROWS}
  text={LIST.test(getText(finalDoc)) ? 'list' : 'line'}
  hasLink={!isUnused && panels.length === 2}
  remark={choice.remark}
  settings={hasSwitch ? settings : undefined}
>
  {#snippet legend()}
    <div class="footer">
      <RunLegend {config} namesAuthors />
      {#if hasSwitch}<AlgorithmSwitch {choice} label="Merge in" place="legend" {isUnused} />{/if}
    </div>
  {/snippet}
</RunPicture>

{#snippet settings()}<AlgorithmSwitch
    {choice}
    label="Merge in"
    place="settings"
    {isUnused}
  />{/snippet}

<style>
.footer {
  display: flex;
  align-items: center;
  gap: 12px;
}
</style>
