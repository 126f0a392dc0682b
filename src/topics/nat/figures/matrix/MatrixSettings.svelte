<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import Menu from '#drawing/controls/Menu.svelte';
import type { StageController } from '#player/stage.ts';
import { getStage } from '#player/stage-context.ts';
import type { matrixEngine } from '../../engine/matrix/engine.ts';
import { findNextCellToGuess, isFull, type MatrixState } from '../../engine/matrix/types.ts';
import { getMatrixVariant, MATRIX_VARIANTS } from '../../engine/matrix/variants.ts';

/** Settings of the matrix: its variant, and port guessing. */
interface Props {
  table: MatrixState;
  controller: StageController<typeof matrixEngine>;
}
const { table, controller }: Props = $props();
const stage = getStage<typeof matrixEngine>();
const { variant } = $derived(table.config);
/** Whether the guessing button is rendered; it is from the start, so that the layout is stable. */
const guessable = $derived(getMatrixVariant(variant).guessingRefusal === null);

function restartWith(id: typeof variant) {
  // The reader's predictions were for the earlier setup.
  controller.configure?.({ ...table.config, variant: id }, { startsNewRun: true, pace: 'through' });
}

/** Retries one cell per task, as each takes thousands of packets, until the reader goes elsewhere. */
async function guessPorts(): Promise<void> {
  while (findNextCellToGuess(stage.frame.state) !== null) {
    controller.act({ type: 'guessing' });
    const reached = stage.frame;
    await new Promise((resolve) => setTimeout(resolve));
    if (stage.frame !== reached) return;
  }
}
</script>

<div class="row" role="group" aria-label="Network setup">
  <Menu
    label="Network setup"
    options={MATRIX_VARIANTS.map(({ id, title }) => [id, title] as const)}
    value={variant}
    onchange={restartWith}
  />
  {#if guessable}
    <Button disabled={!isFull(table) || findNextCellToGuess(table) === null} onclick={guessPorts}>
      Guess ports too
    </Button>
  {/if}
</div>

<style>
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 10px;
}
</style>
