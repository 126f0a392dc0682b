<script lang="ts">
import { untrack } from 'svelte';
import { type AnyScenario, withCustomConfig } from '../../../../lab/engine.ts';
import type { StageController } from '../../../../player/stage.ts';
import { EMPTY_CASE, getValidationError } from '../../engine/complaints/custom-case.ts';
import type { ComplaintState } from '../../engine/complaints/types.ts';

/** Form for the texts of a custom case. */
interface Props {
  current: ComplaintState;
  scenario: AnyScenario;
  controller: StageController | undefined;
}
const { current, scenario, controller }: Props = $props();

const initialConfig = untrack(() => current.config);
let customCase = $state({ ...(initialConfig.own ?? EMPTY_CASE) });
let expectedText = $state(initialConfig.guess ?? '');
let error = $state<string | null>(null);
const FIELDS = [
  ['common', 'Both had'],
  ['ada', 'Ada made it'],
  ['ben', 'Ben made it'],
] as const;

async function merge(event: Event) {
  event.preventDefault();
  error = getValidationError(customCase);
  if (error || !controller) return;
  (event.target as Element).closest<HTMLElement>('section.figure')?.focus({ preventScroll: true });
  await controller.open(
    withCustomConfig(scenario, {
      ...current.config,
      guess: expectedText || null,
      own: { ...customCase },
    }),
  );
  controller.playToEnd('through');
}
</script>

<form onsubmit={merge} autocomplete="off">
  {#each FIELDS as [part, label] (part)}
    <label>{label}<input type="text" spellcheck="false" maxlength="200" bind:value={customCase[part]} /></label>
  {/each}
  <label>You wanted<input type="text" spellcheck="false" maxlength="100" placeholder="if you like" bind:value={expectedText} /></label>
  <div>
    <button type="submit" class="button main">Merge them</button>
    {#if error}<p class="trouble" role="alert">{error}</p>{:else}<p>The texts are compared to find what was typed. Share makes a link that holds them.</p>{/if}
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
