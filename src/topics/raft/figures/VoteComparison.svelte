<script lang="ts">
import type { EntryView } from '../engine/board/entries.ts';
import type { RaftFrame } from './board-view.ts';
import Entry, { HEIGHT, WIDTH } from './Entry.svelte';
import { findVoteComparison } from './vote-comparison.ts';

/** The two last entries that decided the latest vote. The strip keeps its height when empty. */
const { frames }: { frames: readonly RaftFrame[] } = $props();
const compared = $derived(findVoteComparison(frames));
</script>

{#snippet entry(view: EntryView)}
  <svg
    width="69"
    height="29"
    viewBox="{-WIDTH / 2 - 2} {-HEIGHT / 2 - 2} {WIDTH + 4} {HEIGHT + 8}"
    role="img"
    aria-label="{view.text} of term {view.term}"
  >
    <Entry entry={view} />
  </svg>
{/snippet}

<div class="strip" data-kept>
  {#if compared}
    <!-- A recreated element shows its former text until the vote has arrived. -->
    {#key compared.verdict}
      <p data-shared-id="compared" data-motion-phase="2">
        <strong>{compared.verdict}</strong>
        <span>
          {@render entry(compared.candidateWins ? compared.candidate : compared.voterEntry)}
          {compared.criterion === 'later term' ? 'has the later term' : 'is in the longer log'}.
        </span>
      </p>
    {/key}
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
