<script lang="ts">
import type { ExploreProgress } from '../../../lab/explore.ts';
import { formatInteger } from '../../../lab/format.ts';
import { runInSlices } from '../../../lab/slices.ts';
import { Job } from '../../../player/job.svelte.ts';
import type { FigureControlsProps } from '../../../player/stage.ts';
import { type DeletingFrame, failingScenario } from '../delete-scenarios.ts';
import { GUARANTEES, type Guarantee, searchDeletes, smallLab } from '../engine/deleting/search.ts';
import type { DeleteRule } from '../engine/deleting/types.ts';
import { RULE_NAMES } from '../engine/deleting/words.ts';
import { type Found, foundOf } from './delete-found.ts';

/** Searches every small history by the rule in the picture for the shortest that fails. */
const { open, frame }: FigureControlsProps = $props();
const rule = $derived((frame as DeletingFrame | undefined)?.state.rule ?? 'tombstone');

const job = new Job<ExploreProgress>();
let found = $state.raw<readonly Found[]>([]);
/** The rule that was searched. */
let searched = $state<DeleteRule | null>(null);

function search() {
  const asked = rule;
  found = [];
  searched = asked;
  job.start(async (_, onProgress, signal) => {
    const run = (kept: readonly Guarantee[]) =>
      runInSlices(searchDeletes(smallLab(asked), kept), {
        onProgress,
        isCancelled: () => signal.aborted,
      });
    // A rule that keeps all of them has been searched once for all.
    const together = await run(GUARANTEES);
    for (const guarantee of GUARANTEES) {
      const result = together.violation ? await run([guarantee]) : together;
      if (!signal.aborted) found = [...found, foundOf(guarantee, result)];
    }
  });
}

function play({ guarantee, actions }: Found) {
  if (!actions || !searched) return;
  const title = `Found: ${RULE_NAMES[searched].toLowerCase()}, ${actions.length} steps`;
  open(
    failingScenario(searched, actions, {
      id: `local-${searched}-${guarantee.replaceAll(' ', '-')}`,
      title,
    }),
  );
}
</script>

<div class="figure-controls" role="group" aria-label="Search small histories">
  {#if job.busy}
    <span role="status">{formatInteger(job.progress?.distinct ?? 0)} states …</span>
    <button type="button" onclick={() => job.cancel()}>Cancel</button>
  {:else}
    <button type="button" class="main" onclick={search}>Find the shortest failure</button>
    <span class="hint">by the rule: {RULE_NAMES[rule].toLowerCase()}</span>
  {/if}
  {#if found.length > 0}
    <ul role="status">
      {#each found as result (result.guarantee)}
        <li class:bad={result.actions}>
          <span>{result.words}</span>
          {#if result.actions}<button type="button" onclick={() => play(result)}>Play it</button>{/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if job.error}<p role="status">{job.error.message}</p>{/if}
</div>

<style>
  ul {
    flex-basis: 100%;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 2px 16px;
    padding: 6px 0;
    border-top: 1px solid var(--rule);
  }
  li span {
    flex: 1 1 20em;
  }
  li.bad span {
    color: var(--danger-ink);
  }
</style>
