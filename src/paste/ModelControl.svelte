<script lang="ts">
import type { ModelInput } from './model.ts';

/** Control for one value of a model, with its mark if the value is a guess. */
interface Props {
  input: ModelInput;
  /** Accessible name. */
  label: string;
  value: string;
  isGuess: boolean;
  isInvalid?: boolean;
  onchange: (value: string, isTyped: boolean) => void;
}
const { input, label, value, isGuess, isInvalid = false, onchange }: Props = $props();
/** Total length of the options up to which they stand side by side on a phone. */
const MAX_BUTTON_CHARACTERS = 36;
const MAX_CODE_ROWS = 8;
const id = $props.id();
const attributes = $derived({
  'aria-label': label,
  'aria-describedby': isGuess ? id : undefined,
});
const suggestions = $derived(
  isGuess && Object.hasOwn(input.suggestions ?? {}, value) ? input.suggestions![value]! : [],
);
let root: HTMLElement;

/** The button disappears with the guess, and must not take the focus with it. */
function suggest(suggestion: string): void {
  root.focus();
  onchange(suggestion, false);
}
</script>

<span
  bind:this={root}
  tabindex="-1"
  class="control"
  class:stacked={suggestions.length > 0}
  class:guess={isGuess}
  class:invalid={isInvalid}
>
  {#if input.type === 'fixed'}
    <span class="fixed">{value}</span>
  {:else if input.type === 'choice' && input.options.join('').length <= MAX_BUTTON_CHARACTERS}
    <span class="options" role="group" {...attributes}>
      {#each input.options as option (option)}
        <button
          type="button"
          class="toggle"
          aria-pressed={option === value}
          onclick={() => onchange(option, false)}
        >
          {option}
        </button>
      {/each}
    </span>
  {:else if input.type === 'choice'}
    <select
      {...attributes}
      {value}
      onchange={(event) => onchange(event.currentTarget.value, false)}
    >
      {#each input.options as option (option)}<option value={option}>{option}</option>{/each}
    </select>
  {:else if input.type === 'code'}
    <textarea
      {...attributes}
      {value}
      rows={Math.min(value.split('\n').length, MAX_CODE_ROWS)}
      placeholder={input.placeholder}
      aria-invalid={isInvalid}
      spellcheck="false"
      autocapitalize="off"
      oninput={(event) => onchange(event.currentTarget.value, true)}></textarea>
  {:else}
    <input
      {...attributes}
      {value}
      class={input.type}
      title={input.type === 'text' ? value : undefined}
      inputmode={input.type === 'number' ? 'decimal' : undefined}
      placeholder={input.placeholder}
      aria-invalid={isInvalid}
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off"
      oninput={(event) => onchange(event.currentTarget.value, true)}
    />
    {#if input.type === 'number' && input.unit}<span>{input.unit}</span>{/if}
  {/if}
  {#if isGuess}
    <span class="mark">
      <small {id}>guess</small>
      {#each suggestions as suggestion (suggestion)}
        <button
          type="button"
          aria-label="Use “{suggestion}” for {label}"
          onclick={() => suggest(suggestion)}
        >
          use “{suggestion}”
        </button>
      {/each}
    </span>
  {/if}
</span>

<style>
.control {
  display: flex;
  align-items: center;
  gap: 0 6px;
  min-width: 0;
  outline: none;
}
.stacked {
  flex-direction: column;
  align-items: stretch;
}
input,
select,
textarea,
button {
  min-width: 0;
  min-height: 36px;
  padding: 6px 8px;
  border: 1px solid var(--field-line);
  border-radius: 6px;
  background: var(--card);
  color: var(--ink);
  font: 14px / 1.45 var(--sans);
}
.text,
textarea {
  flex: 1;
  width: 100%;
  font: 13px / 1.6 var(--mono);
}
textarea {
  white-space: pre;
  resize: vertical;
}
.text {
  text-overflow: ellipsis;
}
::placeholder {
  color: var(--soft);
}
.number {
  width: 11ch;
}
.options {
  display: flex;
  flex-wrap: wrap;
  gap: 2px;
}
button {
  min-width: 40px;
  cursor: pointer;
}
button[aria-pressed='true'] {
  border-color: var(--accent);
  background: var(--accent-wash);
  color: var(--accent);
}
.guess :is(input, select, textarea, button[aria-pressed='true']) {
  border: 1px dashed var(--active-ink);
  background: var(--active-wash);
  color: var(--ink);
}
.guess button[aria-pressed='true'] {
  box-shadow: inset 0 -3px var(--active-ink);
}
.invalid :is(input, select, textarea) {
  border-color: var(--danger-ink);
}
.mark {
  display: flex;
  flex: none;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
}
.mark button {
  min-height: 24px;
  padding: 0;
  border: 0;
  background: none;
  font-size: 13px;
  text-align: left;
  text-decoration: underline;
  text-underline-offset: 3px;
}
small {
  color: var(--active-ink);
  font-size: 13px;
  font-weight: 600;
}
@media (pointer: coarse) {
  input,
  select,
  textarea,
  button,
  .mark button {
    min-height: 44px;
  }
  button {
    min-width: 44px;
  }
}
</style>
