<script lang="ts">
import type { EntryLook } from '../entries.ts';
import type { RaftFrame } from './board-view.ts';
import { comparedIn } from './compared-view.ts';
import Entry, { HEIGHT, WIDTH } from './Entry.svelte';

/** The two newest entries side by side that the last election came down to. Its room is kept. */
const { frames }: { frames: readonly RaftFrame[] } = $props();
const compared = $derived(comparedIn(frames));
</script>

{#snippet entry(look: EntryLook)}
  <svg width="69" height="29" viewBox="{-WIDTH / 2 - 2} {-HEIGHT / 2 - 2} {WIDTH + 4} {HEIGHT + 8}" role="img" aria-label="{look.text} of term {look.term}"><Entry entry={look} /></svg>
{/snippet}

<div class="strip" data-kept>
  {#if compared}
    <p data-shared-id="compared" data-motion-phase="2">
      <strong>{compared.verdict}</strong>
      <span class="wide">
        Its {@render entry(compared.candidate)} was written in term {compared.candidate.term}, {compared.their}
        {@render entry(compared.voters)} in term {compared.voters.term}, and the {compared.by} wins.
      </span>
      <span class="narrow">{@render entry(compared.wins ? compared.candidate : compared.voters)} {compared.by === 'later term' ? 'has the later term' : 'is in the longer log'}.</span>
    </p>
  {/if}
</div>

<style>
  .strip {
    min-height: 42px;
  }
  p {
    margin: 0;
    padding: 4px 16px;
    border-radius: 4px;
    background: var(--card);
    font-size: 17px;
    line-height: 34px;
  }
  svg {
    vertical-align: middle;
  }
  .narrow {
    display: none;
  }
  @container (max-width: 879px) {
    .wide {
      display: none;
    }
    .narrow {
      display: inline;
    }
  }
  @container (max-width: 559px) {
    .strip {
      min-height: 74px;
    }
    p {
      padding: 4px 10px;
      font-size: 15px;
      line-height: 32px;
    }
  }
  /* Nothing moves on paper. */
  @media print {
    .strip {
      min-height: 0;
    }
  }
</style>
