<script lang="ts">
import Menu from '#drawing/controls/Menu.svelte';
import { getStage } from '../stage-context.ts';

/** Menu for a setting that the script changes too, with one of the scenario's `settingActions`. */
interface Props {
  label: string;
  options: readonly string[];
  /** Index of the option that is in force. */
  selected: number;
  toAction: (index: number) => object;
}
const { label, options, selected, toAction }: Props = $props();
const stage = getStage();
</script>

<Menu
  {label}
  labelPlace="column"
  options={options.map((text, i) => [i, text] as const)}
  value={selected}
  disabled={!stage.controller}
  onchange={(i) => stage.controller?.act(toAction(i))}
/>
