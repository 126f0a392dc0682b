<script lang="ts">
import type { Player } from './player.svelte.ts';

interface Props {
  player: Player;
  /** Invitation text that replaces the caption until the first interaction. */
  prompt: string | undefined;
}
const { player, prompt }: Props = $props();

/** Debounce of the live region, so that scrubbing or typing announces only the final frame. */
const SCRUB_DEBOUNCE_MS = 600;
const STEP_DEBOUNCE_MS = 80;
let announcement = $state('');
let isFirstRun = true;
const text = $derived(player.story?.heldCaption ?? player.caption);

$effect(() => {
  const { mode, index, last, caption, violation, isUnannounced, story } = player;
  const isTooFast = mode === 'playing' && story?.heldCaption !== null;
  if (isFirstRun) {
    isFirstRun = false;
    return;
  }
  // Clearing the live region lets the same text be announced again later.
  if (isUnannounced || isTooFast) {
    announcement = '';
    return;
  }
  const isContinuous = mode === 'scrubbing' || document.activeElement?.matches('textarea');
  const delay = isContinuous ? SCRUB_DEBOUNCE_MS : STEP_DEBOUNCE_MS;
  const timer = setTimeout(() => {
    const failure = violation ? ` Broken: ${violation}` : '';
    announcement = `Frame ${index} of ${last}. ${caption}${failure}`;
  }, delay);
  return () => clearTimeout(timer);
});
</script>

<div class="caption" class:refused={player.refusedAction}>
  <span class="count" class:single={player.last === 0}>{`${player.index} of ${player.last}`}</span>
  <!-- The visible caption changes after the motion; the live region below does not wait for it. -->
  {#key text}<p data-shared-id="words" class="words">{text}</p>{/key}
  {#if prompt}<p class="prompt">{prompt}</p>{/if}
  {#if player.violation}
    <p class="notice"><strong>Broken:</strong> {player.violation}</p>
  {/if}
  {#if player.notice}
    <p class="notice" role="alert">{player.notice}</p>
  {/if}
  {#if player.refusedAction}
    <p class="notice" role="alert">{player.refusedAction.reason}</p>
  {/if}
  <p class="visually-hidden" aria-live="polite">{announcement}</p>
</div>

<style>
.caption {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px 18px;
  padding: 8px 30px 16px;
  /* Room for two lines, so that stepping does not move what is below. */
  min-height: calc(84px + var(--extra-lines, 0) * 28px);
  align-content: start;
}
:global(.long-captions) .caption {
  --extra-lines: 1;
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
.prompt {
  margin: 0;
  font-size: 20px;
  line-height: 28px;
  max-width: 66ch;
}
.prompt {
  grid-column: 1 / -1;
}
:global(html:not([data-js])) .prompt,
:global(html[data-controls]) .prompt {
  display: none;
}
@media print {
  .prompt {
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
.single {
  visibility: hidden;
}
/* A refusal takes the place of the caption, so that the figure keeps its height. */
.refused .words {
  display: none !important;
}
@container (min-width: 560px) {
  .refused .notice {
    margin-top: 0;
    font-size: 18px;
    line-height: 28px;
  }
}
@container (max-width: 559px) {
  .caption {
    display: block;
    padding: 6px 18px 10px;
    min-height: calc(132px + var(--extra-lines, 0) * 24px);
  }
  .count {
    display: block;
    line-height: 20px;
  }
  .words,
  .prompt {
    font-size: 17px;
    line-height: 24px;
  }
  /* Caption and notice have space for two lines each. */
  .notice {
    margin-top: 0;
  }
  .refused .count {
    display: none;
  }
}
</style>
