<script lang="ts">
import Value from '../../../drawing/Value.svelte';
import type { StageController } from '../../../player/stage.ts';
import type { Answer } from './answer.ts';
import { colourOf } from './colours.ts';

const { answer, play }: { answer: Answer; play: StageController | undefined } = $props();
</script>

{#snippet value(piece: number, held: boolean)}
  <svg width="26" height="28" viewBox="-13 -13 26 28" aria-hidden="true"><Value colour={colourOf(piece)} size={20} state={held ? 'held' : 'open'} /></svg>
{/snippet}

<section class={answer.tone}>
  <h3>{answer.title}</h3>
  {#if answer.rule}<p>{answer.rule}</p>{/if}
  <ul class:numbered={answer.tone === 'refused'}>
    {#each answer.lines as { text, piece, verdict } (text)}
      <li>
        {#if piece !== undefined}{@render value(piece, true)}{/if}
        <span>{text}{#if verdict}: <b class:weak={!verdict.strong}>{verdict.text}</b>{/if}</span>
      </li>
    {/each}
  </ul>
  {#if play && answer.picks.length > 0}
    <p class="picks">
      {#each answer.picks as pick (pick.name)}
        <button type="button" data-name={pick.name} class:may={pick.may} onclick={() => play.act(pick.action)}>
          {#if pick.piece !== undefined}{@render value(pick.piece, pick.may)}{/if}
          {pick.word}<span class="visually-hidden">. {pick.says}</span>
        </button>
      {/each}
    </p>
  {/if}
</section>

<style>
  section {
    min-height: 132px;
  }
  :is(.danger, .refused) h3 {
    color: var(--danger-ink);
  }
  .fresh h3 {
    color: var(--fresh-ink);
  }
  ul {
    margin: 4px 0;
    padding: 0;
    list-style: none;
  }
  .numbered {
    padding-left: 20px;
    list-style: decimal;
  }
  ul:not(.numbered) li {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .weak {
    font-weight: 400;
    color: var(--soft);
  }
  .picks {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    margin: 8px 0 0;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 5px;
  }
  .may {
    border-color: var(--accent);
    color: var(--accent);
  }
</style>
