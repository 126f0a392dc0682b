<script lang="ts">
import type { Snippet } from 'svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import type { pollEngine } from '../../engine/majority-vote/poll.ts';
import { NONE } from '../../engine/spec/types.ts';
import Board from '../board/Board.svelte';
import BoardLegend from '../board/BoardLegend.svelte';
import { IDS } from '../board/board-view.ts';
import Piece from '../board/Piece.svelte';
import { getLine, LANES, place } from '../board/placement.ts';
import { createPollView } from './poll-view.ts';
import Tally from './Tally.svelte';

/** One ballot without a proposer: each acceptor takes one of the values on its track. */
const parts: StageParts & { cover?: Snippet | undefined; isCovered?: boolean } = $props();
const stage = getStage<typeof pollEngine>();
const { frame, controller } = $derived(stage);
const hinted = $derived(controller?.hintedAction);
</script>

<Board view={createPollView(frame)} {...parts}>
  {#snippet extra()}
    <b class="placed" style={place(LANES.head, 'track')} aria-hidden="true">Values on offer</b>
    {#each frame.state.votes as vote, member (member)}
      <div class="placed offers" style={place(getLine(member), 'track')} data-part="">
        {#each { length: frame.state.values }, value}
          <span class={['offer', { open: vote === NONE }]}>
            {#if vote === NONE}
              <Piece {value} data-shared-id={IDS.piece(member, 0, value)} />
            {:else if vote !== value}
              <Piece {value} isHollow />
            {/if}
            {#if controller && vote === NONE}
              <button
                type="button"
                class={{
                  hinted:
                    hinted?.type === 'cast' && hinted.member === member && hinted.value === value,
                }}
                data-name="cast-{member}-{value}"
                aria-label="{memberName(member)} accepts {valueName(value)}"
                onclick={() => controller.act({ type: 'cast', member, value })}
              ></button>
            {/if}
          </span>
        {/each}
      </div>
    {/each}
    <Tally state={frame.state} />
  {/snippet}
  {#snippet legend()}<BoardLegend marks={['piece', 'chosen']} />{/snippet}
</Board>

<style>
b {
  align-self: center;
  font: 800 14px / 1.1 var(--display);
}
.offers {
  --piece: 26px;
  display: flex;
  align-items: center;
  gap: 10px;
  padding-left: 10px;
}
.offer {
  position: relative;
  display: grid;
  place-content: center;
  width: 56px;
  height: min(100% - 6px, 44px);
  border: 1px solid var(--hairline);
  border-radius: 6px;
}
.open {
  border: 2px solid var(--accent);
  background: var(--card);
  box-shadow: 0 2px 0 var(--accent);
}
.open:has(:hover) {
  background: var(--accent-wash);
}
button {
  position: absolute;
  inset: -4px;
  padding: 0;
  border: 0;
  border-radius: 6px;
  background: none;
  cursor: pointer;
}
@container (width < 560px) {
  b {
    font-size: 12px;
    text-align: center;
  }
  .offers {
    flex-direction: column;
    justify-content: space-evenly;
    gap: 0;
    padding: 0;
  }
  .offer {
    width: calc(100% - 6px);
    height: 42px;
  }
}
</style>
