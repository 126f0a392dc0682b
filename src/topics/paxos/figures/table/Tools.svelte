<script lang="ts" generics="Tool extends string">
/** Radio group that selects the effect of a press. */
interface Props {
  /** Label of each tool. */
  tools: Readonly<Record<Tool, string>>;
  tool: Tool;
  label: string;
  disabled?: boolean;
}
let { tools, tool = $bindable(), label, disabled = false }: Props = $props();
const id = $props.id();
</script>

<fieldset {disabled}>
  <legend class="visually-hidden">{label}</legend>
  {#each Object.entries<string>(tools) as [one, name] (one)}
    <label class:chosen={tool === one}>
      <input
        type="radio"
        class="visually-hidden"
        name="{id}-tool"
        value={one}
        bind:group={tool}
      />{name}
    </label>
  {/each}
</fieldset>

<style>
fieldset {
  display: flex;
  width: fit-content;
  margin: 0;
  padding: 0;
  border: 1.5px solid var(--edge);
  border-radius: 6px;
  background: var(--card);
}
label {
  display: grid;
  place-items: center;
  min-height: 41px;
  padding: 0 16px;
  border-radius: 4px;
  font-weight: 650;
  cursor: pointer;
}
.chosen {
  background: var(--accent);
  color: var(--on-accent);
}
:disabled label {
  background: none;
  color: var(--soft);
  cursor: default;
}
label:has(:focus-visible) {
  outline: 2px solid var(--accent);
  outline-offset: 2px;
}
@container (max-width: 559px) {
  label {
    padding: 0 7px;
    font-size: 14px;
  }
}
</style>
