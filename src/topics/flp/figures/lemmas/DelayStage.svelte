<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import LegendItem from '#drawing/LegendItem.svelte';
import { getStage } from '#player/stage-context.ts';
import { type DelayEngine, getDelayView } from './delay-view.ts';
import LemmaPicture from './LemmaPicture.svelte';

/** Lemma 3: configurations reached without the event e, the results of e, and the two cases. */
const stage = getStage<DelayEngine>();
const { state } = $derived(stage.frame);
const view = $derived(getDelayView(state));
/** The scenarios without the proof have to fit into their released embeds. */
const wideHeight = $derived('example' in state.facts ? 330 : 276);

describePicture(() => ({ 'This frame is': view.source, 'The diagram shows': view.statements }));
</script>

<LemmaPicture height={wideHeight} draw={view.draw} valencySuffix="after e">
  {#snippet legendItem()}
    <LegendItem meaning="reached without e" shortMeaning="before e" drawnAs=".plain">
      <circle r="7" />
    </LegendItem>
  {/snippet}
</LemmaPicture>

<style>
circle {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
</style>
