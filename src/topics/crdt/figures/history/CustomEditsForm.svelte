<script lang="ts">
import SubmitButton from '#drawing/controls/SubmitButton.svelte';
import { Draft } from '#paste/draft.svelte.ts';
import RestoreButton from '#paste/RestoreButton.svelte';
import type { EditTuple, MergingConfig, MergingState } from '../../engine/history/types.ts';
import { splitGraphemes } from '../../engine/script.ts';

/** Two fields with the same text, for a reader to write in as both people. */
interface Props {
  /** State before the fork. */
  state: MergingState;
  onmerge: (config: MergingConfig) => void;
}
const { state: initial, onmerge }: Props = $props();
const before = $derived(initial.walker.text);
const baseText = $derived(before.join(''));
const draft = new Draft('edits', () => [baseText, baseText]);
const texts = $derived(draft.texts ?? [baseText, baseText]);

/** Returns the difference from the base text as at most one edit. */
function diffAsEdit(author: 0 | 1, after: readonly string[]): readonly EditTuple[] {
  let from = 0;
  while (from < after.length && after[from] === before[from]) from += 1;
  let tail = 0;
  const maxTail = Math.min(before.length, after.length) - from;
  while (tail < maxTail && after.at(-1 - tail) === before.at(-1 - tail)) tail += 1;
  const remove = before.length - tail - from;
  const insert = after.slice(from, after.length - tail).join('');
  return remove > 0 || insert !== '' ? [[author, from, remove, insert]] : [];
}
const concurrentEdits = $derived(
  ([0, 1] as const).flatMap((i) => diffAsEdit(i, splitGraphemes(texts[i]!))),
);

function merge(): void {
  onmerge({ ...initial.config, apart: concurrentEdits });
}
</script>

<form>
  <h3>Make your own concurrent edits</h3>
  {#each initial.config.authors as name, i (i)}
    <label>
      {name}
      <input
        type="text"
        class="text-field"
        value={texts[i]}
        maxlength={baseText.length + 40}
        autocomplete="off"
        spellcheck="false"
        oninput={(event) => draft.edit(texts.with(i, event.currentTarget.value))}
      />
    </label>
  {/each}
  <SubmitButton disabled={concurrentEdits.length === 0} onpress={merge}>
    Merge your edits
  </SubmitButton>
  <RestoreButton {draft} subject="edits" />
</form>

<style>
form {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 16px;
  align-items: center;
}
h3 {
  flex-basis: 100%;
  margin: 0;
}
label {
  flex: 1 1 240px;
  display: flex;
  gap: 8px;
  align-items: center;
  font-weight: 700;
}
input {
  flex: 1;
  min-width: 0;
  font-size: 16px;
}
</style>
