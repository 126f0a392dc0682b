<script lang="ts" module>
/** Entry of the menu that changes the program or its conditions. */
export interface MenuEntry {
  readonly label: string;
  run(): void;
}
</script>

<script lang="ts">
import type { Snippet } from 'svelte';
import type { BoardState } from '../engine/board-state.ts';

/** Controls of a `CutBoard`: a menu of changes and further buttons, or a button that leaves a run. */
interface Props {
  board: BoardState;
  entries: readonly MenuEntry[];
  onback: () => void;
  children: Snippet;
}
const { board, entries, onback, children }: Props = $props();

function choose({ currentTarget: select }: { currentTarget: HTMLSelectElement }) {
  const entry = entries[select.selectedIndex - 1];
  select.selectedIndex = 0;
  entry?.run();
}
</script>

<!-- The program cannot be changed while its cuts are being revealed. -->
<fieldset
  class="by-hand"
  disabled={!board.run && board.revealStep !== null}
  data-destructive={board.config.isHidden}
>
  {#if board.run || board.showsPairs}
    <button type="button" onclick={onback}>Back to every cut</button>
  {:else}
    <select aria-label="Change the code" onchange={choose}>
      <option>Change the code…</option>
      {#each entries as { label } (label)}<option>{label}</option>{/each}
    </select>
    {@render children()}
    <span>Press a tile to watch it. Drag a line to move it.</span>
  {/if}
</fieldset>

<style>
fieldset {
  display: flex;
  align-items: center;
  gap: 8px;
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
select {
  width: 170px;
}
span {
  margin-left: auto;
  color: var(--soft);
}
@container (width < 640px) {
  span {
    display: none;
  }
}
</style>
