<script lang="ts">
import { untrack } from 'svelte';
import { type AnyScenario, withCustomConfig } from '../../../../lab/engine.ts';
import type { StageController } from '../../../../player/stage.ts';
import { NO_CASE, troubleWith } from '../../engine/complaints/own.ts';
import type { ComplaintState } from '../../engine/complaints/types.ts';

/** The same card, to be filled in. */
interface Props {
  now: ComplaintState;
  scenario: AnyScenario;
  play: StageController | undefined;
}
const { now, scenario, play }: Props = $props();

const begun = untrack(() => now.config);
let own = $state({ ...(begun.own ?? NO_CASE) });
let wanted = $state(begun.guess ?? '');
let trouble = $state<string | null>(null);
const FIELDS = [
  ['common', 'Both had'],
  ['ada', 'Ada made it'],
  ['ben', 'Ben made it'],
] as const;

async function merge(event: Event) {
  event.preventDefault();
  trouble = troubleWith(own);
  if (trouble || !play) return;
  (event.target as Element).closest<HTMLElement>('section.figure')?.focus({ preventScroll: true });
  await play.open(
    withCustomConfig(scenario, { ...now.config, guess: wanted || null, own: { ...own } }),
  );
  play.playToEnd('through');
}
</script>

<form onsubmit={merge} autocomplete="off">
  {#each FIELDS as [part, label] (part)}
    <label>{label}<input type="text" spellcheck="false" maxlength="200" bind:value={own[part]} /></label>
  {/each}
  <label>You wanted<input type="text" spellcheck="false" maxlength="100" placeholder="if you like" bind:value={wanted} /></label>
  <div>
    <button type="submit" class="button main">Merge them</button>
    {#if trouble}<p class="trouble" role="alert">{trouble}</p>{:else}<p>The texts are compared to find what was typed. Share makes a link that holds them.</p>{/if}
  </div>
</form>

<style>
  form {
    display: grid;
    gap: 6px;
    max-width: calc(50% + 104px);
  }
  label {
    display: grid;
    grid-template-columns: 104px 1fr;
    align-items: center;
    font-size: 16px;
  }
  input {
    min-width: 0;
    min-height: 44px;
    padding: 0 12px;
    border: 1px solid var(--edge);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font: 700 17px var(--mono);
  }
  div {
    display: flex;
    align-items: center;
    gap: 14px;
  }
  button {
    flex: none;
  }
  p {
    margin: 0;
    font-size: 14px;
    line-height: 18px;
    color: var(--soft);
  }
  @container (max-width: 899px) {
    form {
      max-width: none;
    }
  }
  .trouble {
    color: var(--danger-ink);
  }
</style>
