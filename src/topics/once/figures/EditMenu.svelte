<script lang="ts" module>
export interface MenuEntry {
  readonly label: string;
  run(): void;
}
</script>

<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';

/** Menu of changes to the code or its conditions. Choosing an entry applies it. */
const { entries, isDisabled = false }: { entries: readonly MenuEntry[]; isDisabled?: boolean } =
  $props();
</script>

<div>
  <Menu
    label="Edit code"
    labelPlace="hidden"
    placeholder="Edit code"
    options={entries.map(({ label }) => [label, label] as const)}
    disabled={isDisabled}
    onchange={(chosen) => entries.find(({ label }) => label === chosen)?.run()}
  />
</div>

<style>
div {
  display: grid;
  flex: none;
  width: 116px;
}
</style>
