<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { formatMembers, memberName } from '../../engine/game/names.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import type { ModelConfig, Quorum } from '../../engine/spec/types.ts';
import { createQuorumView, toggleMember } from './quorum-view.ts';

/** Editable table of phase 1 and phase 2 quorums and their intersections. */
const {
  board,
  controller,
}: { board: ModelConfig; controller: StageController<typeof gameEngine> | undefined } = $props();
const view = $derived(createQuorumView(board));
const members = $derived(Array.from({ length: board.acceptors }, (_, m) => m));

function change(kind: 'quorums1' | 'quorums2', index: number, member: number) {
  const quorums = toggleMember(board[kind], index, member);
  if (quorums.length > 0) controller?.act({ type: 'set-up', board: { ...board, [kind]: quorums } });
}
</script>

{#snippet set(quorum: Quorum, kind: 'quorums1' | 'quorums2', index: number)}
  {#each members as member (member)}
    {const inside = $derived(((quorum >> member) & 1) === 1)}
    <Button
      class="has-content"
      data-name="{kind}-{index}-{member}"
      isPressed={inside}
      disabled={!controller}
      aria-label="{memberName(member)}, in a phase {kind === 'quorums1' ? 1 : 2} quorum"
      onclick={() => change(kind, index, member)}
    >
      <span>{memberName(member)}</span>
    </Button>
  {/each}
{/snippet}

<section>
  <h3>Acceptors that two quorums share</h3>
  <div class="scroll">
    <table>
      <thead>
        <tr>
          <th scope="row">Phase 1 quorums (rows) and phase 2 quorums (columns)</th>
          {#each view.phase2Quorums as quorum, j (j)}<th scope="col">
              {@render set(quorum, 'quorums2', j)}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each view.phase1Quorums as quorum, i (i)}
          <tr>
            <th scope="row">{@render set(quorum, 'quorums1', i)}</th>
            {#each view.intersections[i]! as both, j (j)}
              <td class={{ bad: both === 0 }}>
                {both === 0
                  ? 'none'
                  : listMembers(both).length > 2
                    ? listMembers(both).length
                    : formatMembers(listMembers(both))}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
  {#if view.hiddenCount > 0}<p>
      {view.hiddenCount} more quorums are counted but not shown.
    </p>{/if}
</section>

<style>
.bad {
  color: var(--danger-ink);
}
.scroll {
  overflow-x: auto;
}
table {
  --control-padding: 6px;
  width: auto;
}
th[scope='col'] {
  min-width: 52px;
  text-align: center;
}
td {
  text-align: center;
}
th[scope='col'] > :global(.button) {
  display: block;
  margin: 2px auto;
}
</style>
