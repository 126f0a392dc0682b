<script lang="ts">
import { withCustomConfig } from '#core/engine.ts';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import { toSingleLine } from '../engine/complaints/captions.ts';
import { findCard } from '../engine/complaints/cards.ts';
import type { complaintEngine } from '../engine/complaints/engine.ts';
import CustomCaseForm from './complaint/CustomCaseForm.svelte';
import CustomCaseResults from './complaint/CustomCaseResults.svelte';
import { groupResultCells, layOutEdits, listResultCells } from './complaint/complaint-view.ts';
import Letters from './complaint/Letters.svelte';
import MergeResults from './complaint/MergeResults.svelte';
import Verdict from './complaint/Verdict.svelte';

/** Stage for a reported merge: the reader picks the expected text, and then sees the results. */
const { frame, scenario, controller }: StageProps<typeof complaintEngine> = $props();
const current = $derived(frame.state);
const card = $derived(findCard(current.config.card));
const isAsking = $derived(current.phase === 'wishes');

/** CSS pixels. */
const HEIGHT = 318;
const RESULTS_Y = 178;
const BLAME_Y = 272;

let overlayElement = $state<HTMLElement>();

/** The guess is a part of the run from its start, so that a link holds it. */
async function submitGuess(guess: string) {
  overlayElement?.closest<HTMLElement>('section.figure')?.focus({ preventScroll: true });
  await controller?.open(withCustomConfig(scenario, { ...current.config, guess }));
  controller?.playToEnd('through');
}
</script>

<Stage height={HEIGHT} overlay={presses}>
  {#snippet picture()}
    {#if card}
      {@const layout = layOutEdits(current)}
      {@const descriptions = [card.ada.description, card.ben.description]}
      <g class="wide"><Letters {layout} {descriptions} maxWidth={680} maxLetterWidth={38} /></g>
      <g class="narrow"><Letters {layout} {descriptions} maxWidth={300} maxLetterWidth={26} /></g>
    {:else if isAsking}
      <!-- Static placeholders, which the form covers. -->
      {#each [0, 1, 2, 3, 4] as i (i)}<rect
          class="well"
          x="{(i % 3) * 34}%"
          y={i < 3 ? 20 : 166}
          width="32%"
          height="120"
          rx="6"
        />{/each}
    {/if}
    {#if !isAsking}
      {@const verdict = current.phase === 'verdict' ? current.blame : null}
      <g class="wide">
        {#if card}<MergeResults
            name="wide"
            cells={listResultCells(current)}
            columns={6}
            y={RESULTS_Y}
            height={66}
            showLibraries
          />{/if}
        {#if current.blame}<Verdict name="wide" {verdict} y={card ? BLAME_Y - 12 : BLAME_Y} />{/if}
      </g>
      <g class="narrow">
        {#if card}<MergeResults
            name="narrow"
            cells={groupResultCells(current)}
            columns={2}
            y={RESULTS_Y}
            height={46}
          />{/if}
        <Verdict name="narrow" {verdict} y={BLAME_Y} isCompact />
      </g>
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <section bind:this={overlayElement}>
    {#if card}
      <p>
        <span>Reported as</span>
        <a href="https://github.com/{card.report.repository}/issues/{card.report.number}">
          {card.report.repository}#{card.report.number}
        </a>
      </p>
      {#if controller && isAsking}
        <ul style:top="{RESULTS_Y}px" aria-label="What it should say">
          {#each card.guessOptions as guess (guess)}
            <li>
              <button
                type="button"
                class="button"
                data-name="guess"
                onclick={() => submitGuess(guess)}
              >
                {toSingleLine(guess)}
              </button>
            </li>
          {/each}
        </ul>
      {/if}
    {:else if isAsking}
      <CustomCaseForm {current} {scenario} {controller} />
    {:else}
      <CustomCaseResults {current} />
    {/if}
  </section>
{/snippet}

<style>
section {
  position: absolute;
  inset: 0 0 auto;
}
p {
  margin: 0;
  font-size: 14px;
  line-height: 18px;
  color: var(--soft);
}
ul {
  position: absolute;
  inset: 0 0 auto;
  display: flex;
  gap: 10px;
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  flex: 1;
  margin: 0;
}
li button {
  width: 100%;
  min-height: 72px;
  font: 700 19px var(--mono);
  white-space: pre;
}
.narrow {
  display: none;
}
@container (max-width: 339px) {
  p span {
    display: none;
  }
}
@container (max-width: 899px) {
  .wide {
    display: none;
  }
  .narrow {
    display: inline;
  }
  ul {
    flex-direction: column;
    gap: 2px;
  }
  li button {
    min-height: 44px;
    font-size: 17px;
  }
}
</style>
