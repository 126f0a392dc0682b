<script lang="ts" generics="Value">
/** Row of buttons of which one is selected. */
interface Props {
  label: string;
  /** Whether the label is for assistive technology alone. */
  isLabelHidden?: boolean;
  options: readonly (readonly [value: Value, text: string])[];
  value: Value;
  onchange: (value: Value) => void;
}
const { label, isLabelHidden = false, options, value, onchange }: Props = $props();
</script>

<div class="switch" role="group" aria-label={label}>
  {#if !isLabelHidden}<span aria-hidden="true">{label}</span>{/if}
  <span class="options">
    {#each options as [option, text] (text)}
      <button type="button" aria-pressed={option === value} onclick={() => onchange(option)}>
        {text}
      </button>
    {/each}
  </span>
</div>

<style>
.switch,
.options {
  display: inline-flex;
  flex-wrap: wrap;
  align-items: center;
}
.switch {
  gap: 0 8px;
}
.options {
  border-radius: 6px;
  background: var(--well);
}
button {
  min-width: 44px;
  min-height: 44px;
  padding: 0 10px;
  border: 0;
  border-radius: 6px;
  background: none;
  color: var(--ink);
  font-weight: 650;
  cursor: pointer;
}
button[aria-pressed='true'] {
  background: var(--tile);
  color: var(--eye);
}
</style>
