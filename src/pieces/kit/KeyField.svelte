<script lang="ts" generics="Key">
import type { Snippet } from 'svelte';
import Button from '#drawing/controls/Button.svelte';
import type { KeyFormat } from './key-formats.ts';

/**
 * Field for a reader's own key, with buttons that use it. Enter presses the first button. Pass the
 * key on in an action or a configuration, so that a link stores it.
 */
interface Props {
  label: string;
  format: KeyFormat<Key>;
  /** Text of the field until the reader changes it. */
  example: string;
  buttons: readonly (readonly [label: string, use: (key: NoInfer<Key>) => void])[];
  isDisabled: boolean;
  /** Control before the field, such as a menu. */
  children?: Snippet;
}
const { label, format, example, buttons, isDisabled, children }: Props = $props();
const id = $props.id();

let text = $derived(example);
/** Latest refused input. Its message stays until the text or the format changes. */
let refused = $state.raw<{ text: string; format: KeyFormat<Key>; refusal: string }>();
const refusal = $derived(refused?.text === text && refused.format === format && refused.refusal);

function submit(use: (key: Key) => void) {
  const result = format.parse(text);
  if ('key' in result) use(result.key);
  else refused = { text, format, refusal: result.refusal };
}
</script>

<div class="key-field">
  <label for={id} class={{ replaced: refusal }}><b>{label}:</b> {format.limit}</label>
  <span id="{id}-refusal" role="alert">{refusal || ''}</span>
  <div>
    {@render children?.()}
    <input
      {id}
      type="text"
      class="text-field"
      inputmode={format.inputMode}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={Boolean(refusal)}
      aria-describedby="{id}-refusal"
      disabled={isDisabled}
      bind:value={text}
      onkeydown={({ key, isComposing }) =>
        key === 'Enter' && !isComposing && submit(buttons[0]![1])}
    />
    {#each buttons as [name, use] (name)}
      <Button disabled={isDisabled} onclick={() => submit(use)}>{name}</Button>
    {/each}
  </div>
</div>

<style>
.key-field {
  display: grid;
  gap: 3px;
}
label,
span {
  grid-area: 1 / 1;
  font-size: 13px;
}
span {
  color: var(--danger-ink);
  font-weight: 700;
  pointer-events: none;
}
.replaced {
  opacity: 0;
}
.key-field > div {
  --control-padding: 8px;
  display: flex;
  gap: 5px;
}
input {
  flex: 1;
  width: 0;
  /* Safari on a phone zooms in on a smaller font. */
  font-size: 16px;
}
input[aria-invalid='true'] {
  border-color: var(--danger);
}
</style>
