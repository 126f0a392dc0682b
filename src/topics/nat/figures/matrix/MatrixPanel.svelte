<script lang="ts">
import type { StageController } from '../../../../player/stage.ts';
import { type KindId, kindOf } from '../../engine/kinds.ts';
import { CIRCUMSTANCES, circumstancesOf } from '../../engine/table/circumstances.ts';
import {
  type Cell,
  cellKey,
  GUESSES,
  isFull,
  nextToGuess,
  type TableState,
} from '../../engine/table/types.ts';
import { cellWords } from '../../engine/table/words.ts';

/** Under which circumstances it is played, which cell is looked at, and what is expected of it. */
interface Props {
  table: TableState;
  play: StageController;
  /** The caption, which need not be said twice. */
  says: string;
  picked: { readonly a: KindId; readonly b: KindId } | null;
  onpick: (a: KindId, b: KindId) => void;
}
const { table, play, says, picked, onpick }: Props = $props();
const { kinds, circumstances } = $derived(table.config);
const chosen = $derived(picked && table.cells[cellKey(picked.a, picked.b)]);
/** It is there from the start, so that nothing moves when the table is full. */
const guessable = $derived(circumstancesOf(circumstances).noGuessing === null);

/** The other side is, until it is chosen, behind the same. */
function choose(side: 'a' | 'b', kind: KindId) {
  const pair = { a: picked?.a ?? kind, b: picked?.b ?? kind, [side]: kind };
  onpick(pair.a, pair.b);
}

function begin(id: string) {
  play.act({ type: 'circumstances', id });
  play.playToEnd('through');
}

/** Cell by cell: each takes a moment, and a reader may stop it by going elsewhere. */
async function guessPorts() {
  for (let done = table.guessed; table.guessed === done && nextToGuess(table) !== null; ) {
    play.act({ type: 'guessing' });
    done = table.guessed;
    await new Promise((resolve) => setTimeout(resolve));
  }
}

async function openPackets(cell: Cell) {
  const [{ packetsOf }, { encodeRun }] = await Promise.all([
    import('./packets.ts'),
    import('../../../../lab/link.ts'),
  ]);
  const run = packetsOf(circumstances, cell, table.seed);
  const link = run.config ? `&a=${encodeRun(run)}` : '';
  // Where it ended: the question is why. The table stays open in its own tab.
  const moment = run.scenario === 'birthday' ? 'hit' : 'end';
  open(`/embed/nat/${run.scenario}/?v=1&f=${moment}${link}`, '_blank', 'noopener');
}
</script>

<div class="row" role="group" aria-label="Circumstances">
  <label>
    Circumstances
    <select value={circumstances} onchange={(e) => begin(e.currentTarget.value)}>
      {#each CIRCUMSTANCES as { id, title } (id)}<option value={id}>{title}</option>{/each}
    </select>
  </label>
  {#if guessable}
    <button
      type="button"
      disabled={!isFull(table) || nextToGuess(table) === null}
      onclick={guessPorts}
    >Guess ports too</button>
  {/if}
</div>
<div class="row" role="group" aria-label="One cell">
  {#each ['a', 'b'] as const as side (side)}
    <label class="side">
      {side.toUpperCase()}
      <select
        value={picked?.[side] ?? ''}
        onchange={(e) => choose(side, e.currentTarget.value as KindId)}
      >
        {#if !picked}<option value="">a kind …</option>{/if}
        {#each kinds as kind (kind)}<option value={kind}>{kindOf(kind).title}</option>{/each}
      </select>
    </label>
  {/each}
  {#if picked && !chosen}
    <span>What do you expect?</span>
    {#each GUESSES as guess (guess)}
      <button type="button" onclick={() => play.act({ type: 'cell', ...picked, guess })}>{guess}</button>
    {/each}
  {:else if chosen}
    <button type="button" onclick={() => openPackets(chosen)}>{chosen.outcome.path === 'birthday' ? 'See how ports are guessed' : 'See its packets'}</button>
    {#if !says.includes(cellWords(chosen))}<p>{cellWords(chosen)}</p>{/if}
  {:else}
    <span>Press a cell: guess what becomes of it, or see why. In each, A sends first.</span>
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
  .row {
    margin-bottom: 8px;
  }
  select {
    min-height: 40px;
    padding: 0 8px;
    border: 1px solid var(--rule);
    border-radius: 6px;
    background: var(--card);
    color: var(--ink);
    font: inherit;
  }
  p {
    flex: 1 1 100%;
    margin: 0;
  }
  .side {
    flex: 1 1 140px;
    max-width: 210px;
  }
  .side select {
    flex: 1 1 0;
    min-width: 0;
  }
</style>
