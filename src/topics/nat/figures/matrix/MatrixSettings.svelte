<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { matrixEngine } from '../../engine/matrix/engine.ts';
import { findNextCellToGuess, isFull, type MatrixState } from '../../engine/matrix/types.ts';
import { getMatrixVariant, MATRIX_VARIANTS } from '../../engine/matrix/variants.ts';

/** Settings of the matrix: its variant, and port guessing. */
interface Props {
  table: MatrixState;
  controller: StageController<typeof matrixEngine>;
}
const { table, controller }: Props = $props();
const { variant } = $derived(table.config);
/** Whether the guessing button is rendered; it is from the start, so that the layout is stable. */
const guessable = $derived(getMatrixVariant(variant).guessingRefusal === null);

function restartWith(id: typeof variant) {
  // The reader's predictions were for the earlier setup.
  controller.configure?.({ ...table.config, variant: id }, { startsNewRun: true, pace: 'through' });
}

/** Retries cells one at a time, yielding in between, so that navigation can interrupt. */
async function guessPorts() {
  for (
    let done = table.lastGuessedKey;
    table.lastGuessedKey === done && findNextCellToGuess(table) !== null;
  ) {
    controller.act({ type: 'guessing' });
    done = table.lastGuessedKey;
    await new Promise((resolve) => setTimeout(resolve));
  }
}
</script>

<div class="row" role="group" aria-label="Network setup">
  <label>
    Network setup
    <select value={variant} onchange={(e) => restartWith(e.currentTarget.value as typeof variant)}>
      {#each MATRIX_VARIANTS as { id, title } (id)}<option value={id}>{title}</option>{/each}
    </select>
  </label>
  {#if guessable}
    <button
      type="button"
      disabled={!isFull(table) || findNextCellToGuess(table) === null}
      onclick={guessPorts}
    >
      Guess ports too
    </button>
  {/if}
</div>

<style>
.row,
label {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 10px;
}
</style>
