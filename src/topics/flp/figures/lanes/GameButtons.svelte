<script lang="ts">
import Button from '#drawing/controls/Button.svelte';
import type { AdversaryPlay } from './adversary-play.svelte.ts';

/** The buttons of the adversary's game. A phone has room for one, so Hint gives way to the other. */
const { play }: { play: AdversaryPlay } = $props();
</script>

<div class={{ hinting: play.hint }}>
  {#if play.outcome === 'lost'}
    <Button isMain onclick={play.rewind}>Back to retry</Button>
  {:else if play.outcome === 'won'}
    <Button isMain onclick={play.playTurn}>Go round again</Button>
  {:else}
    <Button class="auto" onclick={play.playTurn}>Play for me</Button>
    <Button class="hint" onclick={play.showHint}>Hint</Button>
  {/if}
</div>

<style>
div {
  display: flex;
  gap: 7px;
  width: 186px;
}
div > :global(.button) {
  flex: auto;
  padding-inline: 6px;
}
@container (max-width: 599px) {
  div {
    width: auto;
  }
  .hinting > :global(.hint),
  div:not(.hinting) > :global(.auto) {
    display: none;
  }
}
</style>
