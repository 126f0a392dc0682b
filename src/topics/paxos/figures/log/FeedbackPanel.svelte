<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Value from '#drawing/Value.svelte';
import type { StageController } from '#player/stage.ts';
import type { logEngine } from '../../engine/log/engine.ts';
import { getValueColour } from '../colours.ts';
import type { Feedback } from './feedback.ts';

const {
  feedback,
  controller,
}: { feedback: Feedback; controller: StageController<typeof logEngine> | undefined } = $props();
</script>

{#snippet value(piece: number, held: boolean)}
  <svg width="26" height="28" viewBox="-13 -13 26 28" aria-hidden="true">
    <Value colour={getValueColour(piece)} size={20} state={held ? 'held' : 'open'} />
  </svg>
{/snippet}

<section class={feedback.tone}>
  <h3>{feedback.title}</h3>
  {#if feedback.rule}<p>{feedback.rule}</p>{/if}
  <ul class:numbered={feedback.tone === 'refused'}>
    {#each feedback.lines as { text, valueIcon, verdict } (text)}
      <li>
        {#if valueIcon !== undefined}{@render value(valueIcon, true)}{/if}
        <span>
          {text}{#if verdict}: <b class:weak={!verdict.strong}>{verdict.text}</b>{/if}
        </span>
      </li>
    {/each}
  </ul>
  {#if controller && feedback.options.length > 0}
    <p class="picks">
      {#each feedback.options as option (option.name)}
        <Button data-name={option.name} onclick={() => controller.act(option.action)}>
          {#if option.valueIcon !== undefined}{@render value(option.valueIcon, option.isLegal)}{/if}
          <span class:legal={option.isLegal}>{option.label}</span><span class="visually-hidden">
            . {option.ariaLabel}
          </span>
        </Button>
      {/each}
    </p>
  {/if}
</section>

<style>
section {
  min-height: 112px;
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
.picks > :global(.button) {
  white-space: normal;
  display: inline-flex;
  align-items: center;
  gap: 5px;
}
.legal {
  color: var(--accent);
  font-weight: 700;
}
</style>
