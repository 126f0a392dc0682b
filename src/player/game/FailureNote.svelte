<script lang="ts">
/** Says that a game is lost or why an attempt has failed, and offers the way back. */
interface Props {
  /** Whether the goal is out of reach. */
  isLost: boolean;
  /** Why the attempt has failed; `null` if the game has no sentence that is true of it. */
  reason: string | null;
  /** Number of moves at the last position that could be won; `undefined` if there is no way back. */
  returnMoves: number | undefined;
  onreturn: () => void;
}
const { isLost, reason, returnMoves, onreturn }: Props = $props();
</script>

<div class={['failure-note', { lost: isLost }]} data-name="failure">
  <p>
    {#if isLost}<strong>You can no longer win.</strong>{/if}
    {reason ?? (isLost ? '' : 'An earlier position could still be won.')}
  </p>
  {#if returnMoves !== undefined}
    <button
      type="button"
      class="button main"
      data-name="return"
      title="Return to the last position from which you could win"
      onclick={onreturn}
    >
      Back to {returnMoves === 0 ? 'the start' : `move ${returnMoves}`}
    </button>
  {/if}
</div>

<style>
.failure-note {
  display: flex;
  align-items: center;
  gap: 10px;
  min-height: 46px;
  padding: 3px 4px 3px 10px;
  border-left: 4px solid var(--edge);
  border-radius: 4px;
  background: var(--card);
  color: var(--ink);
  font-size: var(--note-size, 15px);
  line-height: 1.25;
}
.lost {
  border-color: var(--danger);
}
p {
  flex: 1;
  margin: 0;
}
strong {
  color: var(--danger-ink);
}
button {
  flex: none;
  font-size: 15px;
}
@media (max-width: 600px) {
  .failure-note {
    gap: 6px;
    padding-left: 7px;
    font-size: 14px;
    line-height: 1.2;
  }
  button.button.main {
    width: 76px;
    min-width: 0;
    padding: 0 4px;
    font-size: 14px;
    line-height: 1.1;
    white-space: normal;
  }
}
</style>
