<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { getLeader, isCrashed } from '../../engine/game/messages.ts';
import { memberName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { getHighestBallot } from '../board/board-view.ts';
import FittedText from '../grid/FittedText.svelte';
import type { GridLayout } from '../grid/grid-layout.ts';
import { listAcceptorControls, listUnusedBallots } from './simulator-view.ts';

/** Buttons on the simulator's board: Send prepare for each unused ballot, Crash for each acceptor. */
interface Props {
  state: GameState;
  layout: GridLayout;
  controller: StageController<typeof gameEngine>;
}
const { state, layout, controller }: Props = $props();

/** Width of an acceptor's button with its gap, in CSS pixels. */
const BUTTON_PX = 68;
const unusedBallots = $derived(listUnusedBallots(state, layout.columns));
const isRunning = (ballot: number): boolean => !isCrashed(state, getLeader(state, ballot));
/** Ballot whose button invites the first press. */
const firstBallot = $derived(getHighestBallot(state) < 0 ? unusedBallots.find(isRunning) : null);
</script>

<div>
  {#each unusedBallots as ballot (ballot)}
    {@const wordings = isRunning(ballot)
      ? [`Send prepare(${ballot})`, 'Prepare', '+']
      : [`${memberName(getLeader(state, ballot))} has crashed`, 'crashed', '×']}
    <button
      type="button"
      class="prepare"
      data-name="prepare-{ballot}"
      aria-label="Send prepare({ballot})"
      style="left: {layout.getX(ballot)}; width: {layout.cellWidth}"
      onclick={() => controller.act({ type: 'ask', ballot })}
    >
      <span class="face" class:main={ballot === firstBallot} class:off={!isRunning(ballot)}>
        <FittedText isHtml wordings={layout.fit(wordings, { letterPx: 6.8, reservedPx: 12 })} />
      </span>
    </button>
  {/each}
  {#each { length: layout.rows }, member}
    {#each listAcceptorControls(state, member) as { label, action }, i (i)}
      <button
        type="button"
        class="acceptor"
        data-name="{action.type}-{member}"
        aria-label="{label} {memberName(member)}"
        style="left: {i * BUTTON_PX - layout.gutter}px; width: {BUTTON_PX -
          4}px; top: {layout.getTop(member)}px; height: {layout.cellHeight}px"
        onclick={() => controller.act(action)}
      >
        <span class="face" class:danger={action.type !== 'restart'}>{label}</span>
      </button>
    {/each}
  {/each}
</div>

<style>
button {
  display: grid;
  align-items: center;
}
.prepare {
  top: 20px;
  height: 24px;
}
.face {
  height: 24px;
  border: 1.5px solid var(--edge);
  border-radius: 5px;
  background: var(--card);
  font-size: 13px;
  font-weight: 650;
  line-height: 22px;
  white-space: nowrap;
}
.prepare .face {
  margin-inline: 4px;
}
button:hover .face {
  border-color: var(--accent);
}
.main {
  border-color: var(--tile);
  background: var(--tile);
  color: var(--eye);
}
.off {
  border-style: dashed;
  background: none;
  color: var(--soft);
  font-weight: 400;
}
.danger {
  color: var(--danger-ink);
}
@media (pointer: coarse) {
  .prepare {
    top: 0;
    align-items: end;
    height: 44px;
  }
}
/* `AcceptorMenu.svelte` takes the place of these buttons. */
@container (max-width: 559px) {
  .acceptor {
    display: none;
  }
}
</style>
