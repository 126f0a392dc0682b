<script lang="ts">
import type { ModelConfig } from '../../engine/spec/types.ts';
import { createQuorumView, describeQuorumPair } from './quorum-view.ts';

/** Whether all phase 1 and phase 2 quorums intersect, with one pair as an example. */
const { board }: { board: ModelConfig } = $props();
const view = $derived(createQuorumView(board));
/** Description of one pair of quorums, a disjoint one if there is any. */
const exampleText = $derived.by(() => {
  for (const [i, first] of view.phase1Quorums.entries())
    for (const [j, second] of view.phase2Quorums.entries())
      if (view.intersections[i]![j] === 0) return describeQuorumPair(first, second);
  return describeQuorumPair(view.phase1Quorums[0]!, view.phase2Quorums.at(-1)!);
});
</script>

<p class={{ bad: view.disjointPairCount > 0 }}>
  <strong>
    Quorums: {view.disjointPairCount === 0
      ? `all ${view.pairCount} pairs intersect.`
      : `${view.disjointPairCount} of ${view.pairCount} pairs are disjoint.`}
  </strong>
  {exampleText}
</p>

<style>
p {
  margin: 0;
}
.bad {
  color: var(--danger-ink);
}
</style>
