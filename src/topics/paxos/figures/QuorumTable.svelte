<script lang="ts">
import type { StageController } from '../../../player/stage.ts';
import { memberName, membersNames } from '../engine/game/names.ts';
import { membersOf } from '../engine/spec/board.ts';
import type { Board, Quorum } from '../engine/spec/types.ts';
import { pairWords, quorumView, toggled } from './quorum-view.ts';

/** Which sets may promise, which may decide, and whom each pair has in common. */
const { board, play }: { board: Board; play: StageController | undefined } = $props();
const view = $derived(quorumView(board));
const members = $derived(Array.from({ length: board.acceptors }, (_, m) => m));
/** The pair that is told in words: one that shares nobody, if there is any. */
const told = $derived.by(() => {
  for (const [i, first] of view.promises.entries())
    for (const [j, second] of view.votes.entries())
      if (view.shared[i]![j] === 0) return pairWords(first, second);
  return pairWords(view.promises[0]!, view.votes.at(-1)!);
});

function change(kind: 'quorums1' | 'quorums2', index: number, member: number) {
  const quorums = toggled(board[kind], index, member);
  if (quorums.length > 0) play?.act({ type: 'set-up', board: { ...board, [kind]: quorums } });
}
</script>

{#snippet set(quorum: Quorum, kind: 'quorums1' | 'quorums2', index: number)}
  {#each members as member (member)}
    {@const inside = ((quorum >> member) & 1) === 1}
    <button type="button" class="told" data-name="{kind}-{index}-{member}" aria-pressed={inside} disabled={!play} aria-label="{memberName(member)}, in a set whose {kind === 'quorums1' ? 'promises are enough' : 'votes decide'}" onclick={() => change(kind, index, member)}><span>{memberName(member)}</span></button>
  {/each}
{/snippet}

<section>
  <h3>Who has to meet whom</h3>
  <p class:bad={view.apart > 0}><strong>{view.apart === 0 ? `All ${view.pairs} pairs meet.` : `${view.apart} of ${view.pairs} pairs share nobody.`}</strong> {told}</p>
  <details>
    <summary>Which sets are enough</summary>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th scope="row">promises of … and votes of …</th>
            {#each view.votes as quorum, j (j)}<th scope="col">{@render set(quorum, 'quorums2', j)}</th>{/each}
          </tr>
        </thead>
        <tbody>
          {#each view.promises as quorum, i (i)}
            <tr>
              <th scope="row">{@render set(quorum, 'quorums1', i)}</th>
              {#each view.shared[i]! as both, j (j)}
                <td class:bad={both === 0}>{both === 0 ? 'nobody' : membersOf(both).length > 2 ? membersOf(both).length : membersNames(membersOf(both))}</td>
              {/each}
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
    {#if view.hidden > 0}<p>{view.hidden} sets more are counted, and not in the table.</p>{/if}
  </details>
</section>

<style>
  section {
    margin-top: 16px;
  }
  summary {
    width: fit-content;
    padding: 6px 0;
    font-weight: 650;
    cursor: pointer;
  }
  .bad {
    color: var(--danger-ink);
  }
  .scroll {
    overflow-x: auto;
  }
  table {
    width: auto;
  }
  th[scope='col'] {
    min-width: 52px;
    text-align: center;
  }
  td {
    text-align: center;
  }
  button {
    padding: 0 6px;
    border-color: transparent;
    background: none;
    color: var(--soft);
    opacity: 0.55;
  }
  button[aria-pressed='true'] {
    border-color: var(--edge);
    background: var(--card);
    color: var(--ink);
    opacity: 1;
  }
  th[scope='col'] button {
    display: block;
    margin: 2px auto;
  }
</style>
