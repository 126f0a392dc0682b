<script lang="ts">
import Stage from '../../../drawing/Stage.svelte';
import { withCustomConfig } from '../../../lab/engine.ts';
import type { StageProps } from '../../../player/stage.ts';
import { cardOf } from '../engine/complaints/cards.ts';
import type { ComplaintState } from '../engine/complaints/types.ts';
import { onOneLine } from '../engine/complaints/words.ts';
import Answers from './complaint/Answers.svelte';
import { answersOf, groupsOf, wishesOf } from './complaint/complaint-view.ts';
import Letters from './complaint/Letters.svelte';
import OwnCase from './complaint/OwnCase.svelte';
import Verdict from './complaint/Verdict.svelte';

/** A merge that somebody complains of. The reader says what it should be, and then sees what it is. */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived(frame.state as ComplaintState);
const card = $derived(cardOf(now.config.card));
const wishes = $derived(wishesOf(now));
const says = $derived(
  card
    ? [card.ada.says, card.ben.says]
    : [now.config.own!.ada, now.config.own!.ben].map((text) => `makes it “${text}”`),
);
const isAsking = $derived(now.shown === 'wishes');

/** CSS pixels. */
const HEIGHT = 318;
const ANSWERS = 178;
const VERDICT = 272;

let over = $state<HTMLElement>();

/** The guess is a part of the run from its start, so that a link holds it. */
async function guessed(guess: string) {
  over?.closest<HTMLElement>('section.figure')?.focus({ preventScroll: true });
  await controller?.open(withCustomConfig(scenario, { ...now.config, guess }));
  controller?.playToEnd('through');
}
</script>

<Stage label={scenario.engine.caption(now, frame.events)} height={HEIGHT} overlay={presses}>
  {#snippet picture()}
    {#if card || !isAsking}
      <g class="wide"><Letters {wishes} {says} room={680} widest={38} /></g>
      <g class="narrow"><Letters {wishes} {says} room={300} widest={26} /></g>
    {:else}
      <!-- As on paper; the fields lie over it. -->
      {#each [0, 50, 100, 150] as y (y)}<rect class="well" x="104" {y} width="50%" height="44" rx="6" />{/each}
    {/if}
    {#if !isAsking}
      {@const verdict = now.shown === 'verdict' ? now.verdict : null}
      <g class="wide">
        <Answers name="wide" answers={answersOf(now)} across={now.wanted === null ? 5 : 6} y={ANSWERS} height={66} libraries />
        {#if now.wanted !== null}<Verdict name="wide" {verdict} y={VERDICT - 12} />{/if}
      </g>
      <g class="narrow">
        <Answers name="narrow" answers={groupsOf(now)} across={2} y={ANSWERS} height={46} />
        <Verdict name="narrow" {verdict} y={VERDICT} alone />
      </g>
    {/if}
  {/snippet}
</Stage>

{#snippet presses()}
  <section bind:this={over}>
    {#if card}
      <p><span>Reported as</span> <a href="https://github.com/{card.report.repository}/issues/{card.report.number}">{card.report.repository}#{card.report.number}</a></p>
      {#if controller && isAsking}
        <ul style:top="{ANSWERS}px" aria-label="What it should say">
          {#each card.guesses as guess (guess)}
            <li><button type="button" class="button" data-name="guess" onclick={() => guessed(guess)}>{onOneLine(guess)}</button></li>
          {/each}
        </ul>
      {/if}
    {:else if isAsking}
      <OwnCase {now} {scenario} play={controller} />
    {:else}
      <p>Two texts were compared to find what was typed.</p>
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
