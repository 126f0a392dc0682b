<script lang="ts">
import { listScenarioQuestions } from '../ask/question.ts';
import type { SharedRun } from './shared-run.svelte.ts';

/** Checklist of the frames at which a slide stops or a question is asked, each by its caption. */
const { run }: { run: SharedRun } = $props();
const { player, selection, ticked } = $derived(run);

// An action changes the current frame, but not always the branch.
const ownFrames = $derived(player.frame && run.ownFrames);
const candidates = $derived(
  [
    ...new Set([
      ...Object.values(player.labels),
      ...ownFrames,
      run.index,
      ...run.defaultStops,
      ...ticked,
    ]),
  ]
    .filter((frame) => frame <= run.last)
    .toSorted((a, b) => a - b),
);
const questionFrames = $derived(listScenarioQuestions(player).map(({ at }) => at));
</script>

<fieldset>
  <legend>
    Tick the frames to {selection.isAsking ? 'ask' : 'stop'} at. To add another, step the figure to it.
  </legend>
  {#if !selection.isAsking && run.last > 0}
    <div>
      <label class="tick">
        <input
          type="checkbox"
          bind:checked={
            () => selection.isEveryFrame, (isEveryFrame) => run.choose({ isEveryFrame })
          }
        />
        <span><b>Every frame</b> from the first tick to the last</span>
      </label>
      <button type="button" class="button as-text" onclick={() => run.choose({ stops: [] })}>
        Untick all
      </button>
    </div>
  {/if}
  {#each candidates as frame (frame)}
    <div class={{ current: frame === player.index }}>
      <label class="tick">
        <input
          type="checkbox"
          value={player.getFrameName(frame)}
          checked={ticked.includes(frame)}
          onchange={() => run.toggleStop(frame)}
        />
        <span>
          <b>{frame}</b>
          {#if ownFrames.includes(frame)}<b>Your action:</b>{/if}
          {player.describeFrame(frame)}
          {#if selection.isAsking && questionFrames.includes(frame)}
            <b>Comes with a question.</b>
          {/if}
        </span>
      </label>
      <button
        type="button"
        class="button as-text"
        aria-label="Show frame {frame}"
        onclick={() => player.send({ type: 'GOTO', frame })}
      >
        Show
      </button>
    </div>
  {/each}
</fieldset>

<style>
fieldset {
  margin: 0 0 8px;
  padding: 0;
  border: 0;
}
legend {
  padding: 0 0 4px;
  color: var(--soft);
}
div {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: center;
  margin-inline: -6px;
  padding-left: 6px;
  border-radius: 4px;
}
.current {
  background: var(--card);
}
span {
  padding-block: 3px;
}
.button {
  padding: 0 6px;
}
</style>
