<script lang="ts">
import Toggle from '#drawing/controls/Toggle.svelte';
import {
  getLines,
  getSafeguards,
  type Safeguards,
  toggleSafeguard,
} from '../../engine/programs.ts';
import type { SaveAction } from '../../engine/save.ts';
import type { SaveState } from '../../engine/save-state.ts';

/** Switches that add the temporary file and each fsync to the program. */
interface Props {
  save: SaveState;
  act: ((action: SaveAction) => void) | undefined;
  /** `board`: shown on a phone, where the panel is below the first screen. `panel`: shown otherwise. */
  place: 'board' | 'panel';
}
const { save, act, place }: Props = $props();

const SWITCHES: readonly (readonly [keyof Safeguards, string])[] = [
  ['usesTemporary', 'Write to a temporary file'],
  ['syncsFile', 'fsync the file'],
  ['syncsDirectory', 'fsync the directory'],
];

const safeguards = $derived(getSafeguards(getLines(save.config)));

const toggle = (key: keyof Safeguards): void =>
  act?.({ type: 'edit', lines: toggleSafeguard(getLines(save.config), key) });
</script>

<div class="by-hand in-{place}">
  {#each SWITCHES as [key, label] (key)}
    <Toggle isOptional isOn={safeguards[key]} ontoggle={() => toggle(key)}>{label}</Toggle>
  {/each}
</div>

<style>
.in-board {
  display: grid;
  grid-template-columns: 1.2fr 0.9fr 1fr;
  gap: 6px;
  margin-bottom: -4px;
  font-size: 13px;
  line-height: 1.15;
}
.in-board :global(button) {
  gap: 2px;
}
.in-board :global(button + button) {
  padding-left: 6px;
  border-left: 1px solid var(--rule);
  border-radius: 0;
}
@media (width < 600px) {
  .in-panel {
    display: none;
  }
}
@media (width >= 600px) {
  .in-board {
    display: none;
  }
}
</style>
