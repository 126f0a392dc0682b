<script lang="ts">
import { MediaQuery } from 'svelte/reactivity';
import { LOW_WINDOW } from '../layout/breakpoints.ts';
import FirstButton from './FirstButton.svelte';
import type { FigureState } from './figure-state.svelte.ts';
import PlayButton from './PlayButton.svelte';
import ScenarioMenu from './ScenarioMenu.svelte';
import Scrubber from './Scrubber.svelte';
import StepBy from './StepBy.svelte';
import WhatIfButton from './WhatIfButton.svelte';

/**
 * Controls for which the header and the one-row bar of a narrow figure have no room. A teaching
 * figure has only those that its text names.
 */
interface Props {
  figure: FigureState;
  hasBar: boolean;
  hasWhatIf: boolean;
}
const { figure, hasBar, hasWhatIf }: Props = $props();
const { player, isTeaching, options } = $derived(figure);

/** Windows in which the caption has the scrubber's place. */
const lowWindow = new MediaQuery(LOW_WINDOW);
</script>

<div class="extra-controls by-hand">
  {#if figure.shows('presets') && !options.simulator && figure.presets.length > 1}
    <label>
      Preset
      <ScenarioMenu {player} scenarios={figure.presets} onscenario={figure.open} />
    </label>
    <!-- The header's Undo can be a screen away. -->
    {#if player.replacedRuns.canUndo && !isTeaching}
      <button type="button" class="button" onclick={() => player.replacedRuns.restore()}>
        Restore earlier run
      </button>
    {/if}
  {/if}
  {#if hasBar}
    {#if figure.shows('step-by')}<StepBy {player} />{/if}
    {#if !isTeaching}
      {#if figure.isReady && lowWindow.current}<Scrubber {player} />{/if}
      <FirstButton {player} />
      <PlayButton {player} />
    {/if}
    {#if hasWhatIf && figure.shows('what-if')}<WhatIfButton {player} />{/if}
  {/if}
</div>

<style>
.extra-controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 7px;
  padding: 10px var(--inset);
}
.extra-controls:not(:has(*)) {
  display: none;
}
label {
  --menu-width: 100%;
  display: grid;
  flex: 1 1 240px;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: center;
  gap: 8px;
  font-size: 14px;
  color: var(--soft);
}
.extra-controls > :global(.scrubber) {
  flex-basis: 100%;
}
@container (--narrow) {
  .extra-controls > :global(:is(.play, .what-if-button)) {
    flex-grow: 1;
  }
}
@container (--wide) {
  .extra-controls {
    display: none;
  }
}
</style>
