<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { StageController } from '#player/stage.ts';
import type { logEngine } from '../../engine/log/engine.ts';
import type { Feedback } from './feedback.ts';

const {
  feedback,
  controller,
}: { feedback: Feedback; controller: StageController<typeof logEngine> | undefined } = $props();
</script>

<section
  class="log-feedback {feedback.tone}"
  data-hint={feedback.options[0]?.name === 'hint' || undefined}
>
  <h3>{feedback.title}</h3>
  {#if feedback.rule}<p class="rule">{feedback.rule}</p>{/if}
  <ul class={{ numbered: feedback.tone === 'refused' }}>
    {#each feedback.lines as { text } (text)}
      <li>{text}</li>
    {/each}
  </ul>
  {#if controller && feedback.options.length > 0}
    <p class="picks">
      {#each feedback.options as option (option.name)}
        <Button data-name={option.name} onclick={() => controller.act(option.action)}>
          <span class={{ legal: option.isLegal }}>{option.label}</span><span
            class="visually-hidden"
          >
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
/* In an article, feedback takes the place of the state. The caption has the rule, and All controls the hint. */
:global(.teaching) section {
  min-height: 0;

  &[data-hint],
  .rule {
    display: none;
  }
}
/* The parent is tested first, or else every shape of a picture would search its siblings. */
:global(:is(.teaching .answers > *):is(.log-feedback:not([data-hint]) ~ *)) {
  display: none;
}
:global(.teaching > .side > .state .panel):has(.log-feedback) {
  min-height: 118px;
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
.picks {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin: 8px 0 0;
}
.picks > :global(.button) {
  white-space: normal;
}
.legal {
  color: var(--accent);
  font-weight: 700;
}
</style>
