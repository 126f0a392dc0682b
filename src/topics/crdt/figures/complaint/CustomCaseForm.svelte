<script lang="ts">
import { untrack } from 'svelte';
import { type ScenarioOf, withCustomConfig } from '#core/engine.ts';
import { formatInteger } from '#core/format.ts';
import SubmitButton from '#drawing/controls/SubmitButton.svelte';
import { Draft } from '#paste/draft.svelte.ts';
import type { StageController } from '#player/stage.ts';
import {
  type CustomCase,
  getValidationError,
  inferGranularity,
  MAX_GRAPHEMES,
} from '../../engine/complaints/custom-case.ts';
import type { complaintEngine } from '../../engine/complaints/engine.ts';
import type { ComplaintState } from '../../engine/complaints/types.ts';
import { customComplaint } from '../../scenarios/complaint.ts';

/** Form for the texts of a custom case. */
interface Props {
  current: ComplaintState;
  scenario: ScenarioOf<typeof complaintEngine>;
  controller: StageController<typeof complaintEngine> | undefined;
}
const { current, scenario, controller }: Props = $props();

const { own, guess } = untrack(() => current.config);
const { typed: lastGranularity, ...initialTexts } = own!;
/** A granularity that was inferred from `got` does not outlive the texts; a chosen one does. */
const typed = own!.got === undefined ? lastGranularity : 'letters';
let error = $state<string | null>(null);
const EXAMPLE = { common: 'Meet at nine.', ada: 'Meet at ten.', ben: 'Meet at noon.' } as const;
const FIELDS = [
  ['common', 'Base text', EXAMPLE.common],
  ['ada', 'Ada’s text', EXAMPLE.ada],
  ['ben', 'Ben’s text', EXAMPLE.ben],
  ['got', 'Actual result', 'optional'],
  ['wanted', 'Expected result', 'optional, to find the cause'],
] as const;
/** Texts that have not been merged, in the order of `FIELDS`. */
const draft = new Draft('case');
const shown = { got: '', ...initialTexts, wanted: guess ?? '' };
const values = $derived(draft.texts ?? FIELDS.map(([part]) => shown[part]));

/** Drops the frames of the last merge, which no longer belong to the edited texts. */
function discardResults(): void {
  if (current.mergedTexts.length > 0) controller?.open(customComplaint);
}

async function merge(): Promise<void> {
  const texts = { ...shown };
  for (const [i, [part]] of FIELDS.entries()) texts[part] = values[i]!;
  if (values.every((text) => text === '')) Object.assign(texts, EXAMPLE);
  const { got, wanted, ...unmerged } = texts;
  const customCase: CustomCase = { ...unmerged, typed, ...(got && { got }) };
  error = getValidationError(customCase, wanted);
  if (error || !controller) return;
  await controller.open(
    withCustomConfig(scenario, {
      ...current.config,
      guess: wanted || null,
      own: { ...customCase, typed: inferGranularity(customCase) },
    }),
  );
  controller.playToEnd('through');
  Object.assign(shown, texts);
  draft.finish();
}
</script>

<form oninput={discardResults} autocomplete="off">
  {#each FIELDS as [part, label, placeholder], i (part)}
    <label>
      {label}<textarea
        class="text-field"
        spellcheck="false"
        autocapitalize="off"
        {placeholder}
        bind:value={() => values[i], (text = '') => draft.edit(values.with(i, text))}></textarea>
    </label>
  {/each}
  <div class="submit">
    <p>
      Each author’s text is diffed against the base text. Five algorithms then merge the two sets of
      edits.
    </p>
    <SubmitButton isMain onpress={merge}>Merge the edits</SubmitButton>
  </div>
  {#if error}
    <p class="trouble" role="alert">{error}</p>
  {:else}
    <p>
      Up to {formatInteger(MAX_GRAPHEMES)} characters each. Nothing is uploaded, but a copied link contains
      the texts.
    </p>
  {/if}
</form>

<style>
form {
  display: grid;
  grid-template: 1fr 1fr auto / repeat(3, minmax(0, 1fr));
  gap: 4px 10px;
  height: 328px;
  background: var(--board);
}
label {
  display: grid;
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  min-height: 0;
  font-size: 15px;
  font-weight: 700;
  line-height: 20px;
}
textarea {
  min-height: 0;
  padding-block: 4px;
  /* Safari on a phone zooms into smaller fields. */
  font: 16px / 20px var(--mono);
  resize: none;
}
.submit {
  display: grid;
  gap: 8px;
  align-self: end;
}
p {
  grid-column: 1 / -1;
  margin: 0;
  font-size: 14px;
  line-height: 18px;
  color: var(--soft);
}
.trouble {
  color: var(--danger-ink);
}
@container (min-width: 900px) {
  form {
    height: 276px;
  }
}
@container (max-width: 559px) {
  .submit p {
    display: none;
  }
  form {
    grid-template: 1fr 1fr 1fr auto / repeat(2, minmax(0, 1fr));
  }
  label:first-child {
    grid-column: 1 / -1;
  }
  p {
    grid-area: 4 / 1;
    font-size: 12px;
    line-height: 14px;
  }
}
</style>
