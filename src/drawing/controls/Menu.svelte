<script lang="ts" generics="Value">
import { tick } from 'svelte';
import type { HTMLSelectAttributes } from 'svelte/elements';

/** Drop-down menu. It always shows `value`, also after a choice that its owner has refused. */
interface Props extends Omit<HTMLSelectAttributes, 'value' | 'onchange' | 'placeholder'> {
  label: string;
  /** Place of the label. With `column`, several menus fill their container and line up. */
  labelPlace?: 'before' | 'column' | 'above' | 'hidden';
  /** The values must differ as strings. Options with the same `group` are listed under it. */
  options: readonly (readonly [value: Value, text: string, group?: string])[];
  /** Absent in a menu of commands. */
  value?: NoInfer<Value> | null | undefined;
  /** Text while no option has `value`. */
  placeholder?: string | undefined;
  onchange: (value: Value) => unknown;
}
const {
  label,
  labelPlace = 'before',
  options,
  value,
  placeholder,
  onchange,
  ...attributes
}: Props = $props();

const NO_OPTION = '\u2014';
const selected = $derived(options.some(([each]) => each === value) ? String(value) : NO_OPTION);
const groups = $derived(new Set(options.map(([, , group]) => group)));

async function choose(menu: HTMLSelectElement): Promise<void> {
  await onchange(options.find(([each]) => String(each) === menu.value)![0]);
  await tick();
  if (menu.isConnected) menu.value = selected;
}
</script>

<label class="labelled-menu {labelPlace}">
  {#if labelPlace !== 'hidden'}<span>{label}</span>{/if}
  <select
    aria-label={label}
    value={selected}
    onchange={({ currentTarget }) => choose(currentTarget)}
    {...attributes}
  >
    {#if selected === NO_OPTION}<option value={NO_OPTION} disabled>{placeholder}</option>{/if}
    {#each groups as group (group)}
      {const members = $derived(options.filter((option) => option[2] === group))}
      {#if group}
        <optgroup label={group}>
          {#each members as [each, text] (each)}<option value={String(each)}>{text}</option>{/each}
        </optgroup>
      {:else}
        {#each members as [each, text] (each)}<option value={String(each)}>{text}</option>{/each}
      {/if}
    {/each}
  </select>
</label>

<style>
label {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
  max-width: 100%;
  line-height: 1.15;
}
span {
  flex: none;
}
select {
  flex: auto;
  min-width: 0;
}
.column {
  display: grid;
  grid-template-columns: 1fr minmax(0, 68%);
  margin-top: 4px;
}
.above {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 2px;
}
</style>
