<script lang="ts">
import type { Snippet } from 'svelte';
import { withBase } from '#core/base-path.ts';
import type { GameGuide } from './game-guide.svelte.ts';
import type { GamePlayer } from './game-player.svelte.ts';

/** Buttons of a game's bar: during a game, after its end, and for a shared game. */
interface Props {
  player: GamePlayer;
  guide: GameGuide;
  /** Link that is the main button after a win; `null` if there is none. */
  onward: { readonly label: string; readonly path: string } | null;
  /** The page's own buttons, one of which is the main button after a win. */
  resultButtons: Snippet | undefined;
  onrestart: () => void;
}
const { player, guide, onward, resultButtons, onrestart }: Props = $props();
const { challenge } = $derived(player);
const won = $derived(player.status.outcome === 'won');
const over = $derived(won || player.isLost);
/** Label of the hint's button while it makes a move; otherwise false. */
const moveLabel = $derived(
  guide.isDemonstrating ? 'Next' : player.hintedAction !== null && 'Follow the hint',
);

/** Toggles the replay of a shared game, from the start if it has ended. */
function toggleReplay(): void {
  if (challenge.answersAreFinal) player.send({ type: 'SPEED', speed: 0.5 });
  if (won) player.send({ type: 'GOTO', frame: player.startIndex });
  player.send({ type: 'TOGGLE' });
}
function undo(): void {
  guide.isDemonstrating = false;
  player.undo();
}
</script>

{#snippet hintButton()}
  <button
    type="button"
    class="button"
    aria-disabled={guide.isSearching}
    aria-busy={guide.isSearching}
    onclick={() => guide.isSearching || (moveLabel ? guide.playHint() : guide.showHint())}
  >
    {moveLabel || 'Hint'}
  </button>
{/snippet}

<div class="buttons">
  {@render resultButtons?.()}
  {#if player.isReplay}
    <button type="button" class="button" onclick={onrestart}>Play it yourself</button>
    <button type="button" class="button main" onclick={toggleReplay}>
      {player.mode === 'playing' ? 'Pause' : won ? 'Watch it again' : 'Watch it'}
    </button>
  {:else if challenge.answersAreFinal && !over}
    {#if challenge.idea && !player.isEnginesTurn}{@render hintButton()}{/if}
    <button
      type="button"
      class="button {player.isEnginesTurn ? 'main' : 'as-text'}"
      onclick={() => (player.isEnginesTurn ? player.reply() : guide.playHint())}
    >
      {player.isEnginesTurn ? 'Continue' : 'Show me'}
    </button>
  {:else}
    {#if !challenge.answersAreFinal}<button
        type="button"
        class="button"
        disabled={player.index === 0}
        onclick={undo}
      >
        Undo
      </button>{/if}
    {#if !won && !challenge.answersAreFinal}
      <button type="button" class="button" disabled={player.index === 0} onclick={onrestart}>
        Try again
      </button>
      {@render hintButton()}
      <button type="button" class="button as-text" onclick={guide.toggleDemonstration}>
        {guide.isDemonstrating ? 'Pause' : 'Show me'}
      </button>
    {:else}
      <button
        type="button"
        class={['button', { main: !won || !(resultButtons || onward) }]}
        onclick={onrestart}
      >
        {won && player.isHelped ? 'Now you try' : 'Try again'}
      </button>
      {#if onward}<a class="button main" href={withBase(onward.path)} title={onward.label}>
          Continue
        </a>{/if}
    {/if}
  {/if}
</div>

<style>
.buttons {
  display: flex;
  gap: 10px;
  margin-left: auto;
}
.main {
  min-width: 130px;
  font-size: 18px;
}
a.main {
  display: grid;
  place-items: center;
  text-decoration: none;
}
@media (max-width: 600px) {
  .buttons {
    width: 100%;
    gap: 6px;
  }
  .buttons > :global(*) {
    flex: auto;
    padding: 0 8px;
    font-size: 15px;
  }
  .buttons > :global(.main) {
    min-width: 96px;
    font-size: 16px;
  }
}
</style>
