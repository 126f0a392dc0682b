import type { ExploreProgress, ExploreResult } from '#core/search/explore.ts';
import { runInSlices } from '#core/slices.ts';
import { Service } from '#core/worker-service.ts';
import { type BreakableRule, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { searchTinyStore } from '../engine/sim/tiny-search.ts';
import type { SimAction } from '../engine/sim/types.ts';

/** Searches the states of a tiny store; in a worker, or on the page in slices. */
export class SearchService extends Service {
  /** Searches for an invariant violation within the rule's bounds. Rejects with `Cancelled`. */
  search(
    rule: BreakableRule,
    isRuleDisabled: boolean,
    onProgress: (progress: ExploreProgress) => unknown,
  ): Promise<ExploreResult<SimAction>> {
    const { rules, bounds } = RULE_EXPERIMENTS[rule];
    return runInSlices(searchTinyStore(isRuleDisabled ? rules : {}, bounds), {
      onProgress,
      isCancelled: this.beginTask(),
    });
  }
}
