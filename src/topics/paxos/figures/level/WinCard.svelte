<script lang="ts">
import { formatMoves } from '#core/challenge.ts';
import Button from '#drawing/controls/Button.svelte';
import { getStage } from '#player/stage-context.ts';
import type { LevelGame } from './level-game.svelte.ts';
import ResultCard from './ResultCard.svelte';

/** The result of a won level, with the rule that it deals. */
const { game }: { game: LevelGame } = $props();
const stage = getStage();
const { level, status } = $derived(game);
/** With help, none of the moves may be the reader's. */
const title = $derived.by(() => {
  const moves = formatMoves(status.moves);
  if (game.isHelped) return `Solved in ${moves}, with help`;
  return status.moves === level.game.par ? 'You win at par' : `You win in ${moves}`;
});
</script>

{#snippet replay()}
  <Button onclick={game.replayWithRule}>
    Replay {game.isHelped ? 'the' : 'my'} moves with this rule
  </Button>
{/snippet}

<ResultCard
  {level}
  {title}
  isNew={stage.controller?.hasActed ?? false}
  button={level.rule?.removes && replay}
>
  <p>{level.finding}</p>
  {#if level.rule}
    <p class="rule">
      <b><small>New rule</small> {level.rule.name}</b>
      {level.rule.text}
    </p>
  {/if}
</ResultCard>

<style>
.rule {
  padding: 8px 12px;
  border: 2px solid var(--on-active);
  border-radius: 8px;
  background: var(--active);
  box-shadow: 0 4px 0 var(--on-active);
  color: var(--on-active);
  rotate: -1.2deg;
}
b {
  display: block;
  font: 800 19px / 1.2 var(--display);
  letter-spacing: -0.02em;
}
small {
  display: block;
  font: 700 12px var(--sans);
  letter-spacing: 0;
}
@container (width < 560px) {
  .rule {
    padding: 2px 6px;
    box-shadow: 0 2px 0 var(--on-active);
  }
  b {
    font-size: 14px;
  }
  small {
    display: inline;
  }
}
</style>
