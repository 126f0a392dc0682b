<script lang="ts">
import type { AnyScenario } from '#core/engine.ts';
import Icon from './Icon.svelte';
import PlaybackControls from './PlaybackControls.svelte';
import { getPageUrl } from './page-url.ts';
import type { Player } from './player.svelte.ts';
import Scrubber from './Scrubber.svelte';

interface Props {
  player: Player;
  controls: 'full' | 'min' | 'none';
  hydrated: boolean;
  /** Label of the main button during the invitation; otherwise `undefined`. */
  buttonLabel: string | undefined;
  onstep: () => void;
  /** Opens the follow-up scenario. */
  onnext: () => void;
}
const { player, controls, hydrated, buttonLabel, onstep, onnext }: Props = $props();

const ended = $derived(player.index === player.last && player.first < player.last);
const playing = $derived(player.mode === 'playing');
const stepLabel = $derived.by(() => {
  if (!player.story) return ended ? 'Again' : 'Step';
  if (player.story.heldCaption) return 'Skip';
  return playing ? 'Next' : 'Go on';
});
const { next, nextPage } = $derived<Partial<AnyScenario>>(
  ended && player.branchId === 0 ? player.scenario : {},
);
</script>

<div
  class="transport"
  class:min={controls === 'min'}
  class:alone={buttonLabel}
  class:leading={next ?? nextPage}
>
  <div class="buttons">
    <button
      type="button"
      class="button main"
      onclick={onstep}
      disabled={player.first === player.last}
    >
      {buttonLabel ?? stepLabel}
    </button>
    <button
      type="button"
      class="button"
      onclick={() => player.send({ type: 'BACK' })}
      disabled={player.index === player.first}
    >
      Back
    </button>
    <button type="button" class="button play" onclick={() => player.togglePlayback()}>
      {playing ? 'Pause' : 'Play'}
    </button>
    <button
      type="button"
      class="button first"
      aria-label="First frame"
      onclick={() => player.send({ type: 'FIRST' })}
    >
      <Icon name="first" />
    </button>
  </div>
  <div class="scrub"><Scrubber {player} {hydrated} /></div>
  {#if next}
    <div class="onward">
      <button type="button" class="button main" onclick={onnext}>{next.buttonLabel}</button>
    </div>
  {:else if nextPage}
    <div class="onward">
      <a
        class="button main"
        href={hydrated ? new URL(nextPage.path, getPageUrl()).href : nextPage.path}
        target={hydrated && window.parent !== window ? '_blank' : undefined}
      >
        {nextPage.buttonLabel}
      </a>
    </div>
  {:else if controls === 'full'}
    <div class="extras">
      <div class="pace"><PlaybackControls {player} /></div>
      {#if !player.scenario.engine.isLinear}
        <button
          type="button"
          class="button"
          aria-expanded={player.mode === 'branching'}
          onclick={() => player.send({ type: player.mode === 'branching' ? 'DISMISS' : 'WHAT_IF' })}
        >
          What if…
        </button>
      {/if}
    </div>
  {/if}
</div>

<style>
a.button {
  flex: 1;
  display: grid;
  place-items: center;
  text-decoration: none;
}
.transport {
  display: flex;
  align-items: center;
  gap: 14px;
  padding: 12px 30px 16px;
}
.buttons,
.extras,
.pace {
  display: flex;
  gap: 10px;
}
.onward {
  flex: none;
  margin-left: auto;
  white-space: nowrap;
}
/* The onward button is the only filled one. */
.leading .buttons .button.main {
  --face: var(--card);
  --on-face: var(--ink);
  border-color: var(--edge);
  box-shadow: none;
}
.scrub {
  flex: 1;
  min-width: 0;
}
button {
  min-width: 44px;
  font-size: 17px;
}
.first {
  padding: 0 9px;
}
.play {
  min-width: 74px;
}
@container (max-width: 899px) {
  .transport {
    flex-wrap: wrap;
    padding: 6px 30px 16px;
    gap: 6px 10px;
  }
  .scrub {
    order: -1;
    flex-basis: 100%;
  }
  .extras {
    margin-left: auto;
  }
}
/* On a phone one row: the rest is under More. */
@container (max-width: 599px) {
  .transport {
    padding: 6px 18px 16px;
  }
  .buttons {
    flex: 3;
  }
  .extras {
    flex: 1;
  }
  button {
    flex: 1;
    padding: 0 6px;
  }
  .first,
  .pace,
  .leading .play {
    display: none;
  }
  .leading .buttons {
    flex: 2;
  }
  .onward {
    display: flex;
    flex: 3;
    white-space: normal;
  }
  /* The invitation's button spans both rows, and aligns with the second. */
  .alone {
    min-height: 116px;
    align-content: end;
  }
  .alone > :not(.buttons),
  .alone button:not(.main) {
    display: none;
  }
}
:global(html:not([data-js])) .transport {
  display: none;
}
</style>
