<script lang="ts">
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  /** Whether the picture says itself why something may not be done. */
  answered: boolean;
  /** Instead of what has happened, while nothing has. */
  says: string | undefined;
}
const { player, answered, says }: Props = $props();

/** Long enough that a reader who scrubs, or writes, hears only where they stop. */
const SCRUB_SILENCE = 600;
const STEP_SILENCE = 80;
let spoken = $state('');
let first = true;

$effect(() => {
  const { mode, index, last, caption, broken, quiet } = player;
  if (mode === 'playing') return;
  if (first) {
    first = false;
    return;
  }
  // Emptied, so that the same words are news again when somebody asks for them.
  if (quiet) {
    spoken = '';
    return;
  }
  const goesOn = mode === 'scrubbing' || document.activeElement?.matches('textarea');
  const wait = goesOn ? SCRUB_SILENCE : STEP_SILENCE;
  const timer = setTimeout(() => {
    const failure = broken ? ` Broken: ${broken}` : '';
    spoken = `Frame ${index} of ${last}. ${caption}${failure}`;
  }, wait);
  return () => clearTimeout(timer);
});
</script>

<div class="caption">
  <span class="count">{`${player.index} of ${player.last}`}</span>
  <!-- For the eye what has happened is told when it has; below, it is spoken at once. -->
  {#key player.caption}<p data-shared-id="words" class="words">{player.caption}</p>{/key}
  {#if says}<p class="says">{says}</p>{/if}
  {#if player.broken}
    <p class="notice"><strong>Broken:</strong> {player.broken}</p>
  {/if}
  {#if player.notice}
    <p class="notice" role="alert">{player.notice}</p>
  {/if}
  {#if player.refused}
    <p class={answered ? 'visually-hidden' : 'notice'} role="alert">{player.refused.reason}</p>
  {/if}
  <p class="visually-hidden" aria-live="polite">{spoken}</p>
</div>

<style>
  .caption {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 2px 18px;
    padding: 8px 30px 16px;
    /* Room for two lines, so that stepping does not move what is below. */
    min-height: 84px;
    align-content: start;
  }
  .count {
    font-family: var(--mono);
    font-size: 15px;
    font-weight: 650;
    line-height: 28px;
    color: var(--soft);
    font-variant-numeric: tabular-nums;
    min-width: 8ch;
  }
  .words,
  .says {
    margin: 0;
    font-size: 20px;
    line-height: 28px;
    max-width: 66ch;
  }
  .says {
    grid-column: 1 / -1;
  }
  :global(html:not([data-js])) .says,
  :global(html[data-controls]) .says {
    display: none;
  }
  @media print {
    .says {
      display: none;
    }
    :global(.article) .caption {
      display: block;
      min-height: 0;
    }
    :global(.article) .count {
      display: none;
    }
    :global(.article) .words {
      font-size: 10pt;
      line-height: 1.4;
    }
  }
  .notice {
    grid-column: 2;
    margin: 6px 0 0;
    color: var(--danger-ink);
  }
  @container (max-width: 559px) {
    .caption {
      display: block;
      padding: 6px 18px 10px;
      min-height: 132px;
    }
    .count {
      display: block;
      line-height: 20px;
    }
    .words,
    .says {
      font-size: 17px;
      line-height: 24px;
    }
    /* Two lines of each have room. */
    .notice {
      margin-top: 0;
    }
  }
</style>
