<script lang="ts">
import { withCustomConfig } from '../../../lab/engine.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { complaintScenarios, ownComplaint } from '../complaint-scenarios.ts';
import { CARDS } from '../engine/complaints/cards.ts';
import type { ComplaintState } from '../engine/complaints/types.ts';

/** From card to card, and to one that is empty. */
const { frame, open, controller }: FigureControlsProps = $props();
const now = $derived((frame as { state: ComplaintState }).state);
const at = $derived(CARDS.findIndex(({ id }) => id === now.config.card));
const own = $derived(now.config.own);

/** The same texts, compared by other pieces. */
async function compareBy(typed: 'letters' | 'words') {
  await open(withCustomConfig(ownComplaint, { ...now.config, own: { ...own!, typed } }));
  controller?.playToEnd('end');
}
</script>

<div class="figure-controls" role="group" aria-label="Complaints">
  <button type="button" class="button" class:main={now.shown === 'verdict'} onclick={() => open(complaintScenarios[(at + 1) % CARDS.length]!)}>{own ? 'Back to the complaints' : 'Next complaint'}</button>
  {#if own && now.shown !== 'wishes' && now.otherwise}
    <button type="button" class="button" onclick={() => compareBy(own.typed === 'letters' ? 'words' : 'letters')}>{own.typed === 'letters' ? 'Whole words were typed' : 'Single letters were typed'}</button>
  {:else if !own}
    <span class="hint">{at + 1} of {CARDS.length}</span>
    <button type="button" class="button" onclick={() => open(ownComplaint)}>Type my own case</button>
  {/if}
</div>

<style>
  .hint {
    font: 650 15px var(--mono);
  }
  @container (max-width: 559px) {
    .figure-controls {
      padding-block: 0 10px;
      flex-wrap: nowrap;
    }
    button {
      flex: 1;
      padding-inline: 4px;
    }
    .hint {
      display: none;
    }
  }
</style>
