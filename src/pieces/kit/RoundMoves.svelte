<script lang="ts">
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { IMPOSSIBLE, NEXT_ROUND, type RoundStatus } from './rounds.ts';

/** The rule of the current round, with its two buttons. Empty outside a game with rounds. */
const stage = getStage();
const round: RoundStatus | undefined = $derived(stage.frame.state.round);
</script>

{#if round}
  <p>{round.heading}</p>
  <Moves columns={2} actions={[[IMPOSSIBLE], [NEXT_ROUND]]} />
{/if}

<style>
p {
  min-height: 2lh;
  margin: 6px 0;
  font-weight: 700;
}
</style>
