<script lang="ts">
import { withBase } from '#core/base-path.ts';
import { encodeRun } from '#core/link.ts';
import Button from '#drawing/controls/Button.svelte';
import Menu from '#drawing/controls/Menu.svelte';
import type { StageController } from '#player/stage.ts';
import { type DeviceKindId, getDeviceKind } from '../../engine/kinds.ts';
import { describeCell } from '../../engine/matrix/captions.ts';
import type { matrixEngine } from '../../engine/matrix/engine.ts';
import {
  cellKey,
  type MatrixCell,
  type MatrixState,
  PREDICTIONS,
} from '../../engine/matrix/types.ts';
import { createCellRun } from './packets.ts';

/** The selected cell of the matrix, and the reader's prediction for it. */
interface Props {
  table: MatrixState;
  controller: StageController<typeof matrixEngine>;
  /** Current caption, which the panel does not repeat. */
  caption: string;
  picked: { readonly a: DeviceKindId; readonly b: DeviceKindId } | null;
  onpick: (a: DeviceKindId, b: DeviceKindId) => void;
}
const { table, controller, caption, picked, onpick }: Props = $props();
const { kinds, variant } = $derived(table.config);
const chosen = $derived(picked && table.cells[cellKey(picked.a, picked.b)]);

/** Selects one side's kind; an unselected other side gets the same. */
function choose(side: 'a' | 'b', kind: DeviceKindId) {
  const pair = { a: picked?.a ?? kind, b: picked?.b ?? kind, [side]: kind };
  onpick(pair.a, pair.b);
}

/** Returns the address of a cell's run, at its outcome. */
function getRunUrl(cell: MatrixCell): string {
  const run = createCellRun(variant, cell, table.seed);
  const link = run.config ? `&a=${encodeRun(run)}` : '';
  const moment = run.scenario === 'birthday' ? 'hit' : 'end';
  return withBase(`/embed/nat/${run.scenario}/?v=1&f=${moment}${link}`);
}
</script>

<div class="row by-hand" role="group" aria-label="One cell">
  {#each ['a', 'b'] as const as side (side)}
    <Menu
      label={side.toUpperCase()}
      options={kinds.map((kind) => [kind, getDeviceKind(kind).title] as const)}
      value={picked?.[side]}
      placeholder="NAT type …"
      onchange={(kind) => choose(side, kind)}
    />
  {/each}
  {#if picked && !chosen}
    <p class="guesses">
      What do you expect?
      {#each PREDICTIONS as guess (guess)}
        <Button onclick={() => controller.act({ type: 'cell', ...picked, guess })}>
          {guess}
        </Button>
      {/each}
    </p>
  {:else if chosen}
    {#if !caption.includes(describeCell(chosen))}<p>{describeCell(chosen)}</p>{/if}
    <a class="button by-hand" href={getRunUrl(chosen)} target="_blank">
      {chosen.outcome.path === 'birthday' ? 'Show port guessing' : 'Show its packets'}
    </a>
  {:else}
    <p>Select a cell to inspect it. A always sends first.</p>
  {/if}
</div>

<style>
.row,
.guesses {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 10px;
}
.row {
  align-content: start;
}
p {
  flex: 1 1 100%;
  margin: 0;
}
:global(.teaching) .row {
  min-height: 44px;
  align-content: center;

  & p {
    flex-basis: 300px;
  }
}
.row > :global(label) {
  flex: 1 1 130px;
}
</style>
