import type { ExploreProgress, ExploreResult } from '../../lab/explore.ts';
import { runInSlices } from '../../lab/slices.ts';
import { Service } from '../../lab/worker-service.ts';
import { BREAKABLE, type BreakableRule } from './engine/sim/breakable.ts';
import { searchTinyStore } from './engine/sim/tiny-search.ts';
import type { SimAction } from './engine/sim/types.ts';

/** Searches the states of a tiny store; in a worker, or on the page in slices. */
export class SearchService extends Service {
  /** With the rule broken, or with every rule kept. Rejects with `Cancelled`. */
  search(
    rule: BreakableRule,
    broken: boolean,
    onProgress: (progress: ExploreProgress) => unknown,
  ): Promise<ExploreResult<SimAction>> {
    const { rules, bounds } = BREAKABLE[rule];
    return runInSlices(searchTinyStore(broken ? rules : {}, bounds), {
      onProgress,
      isCancelled: this.beginTask(),
    });
  }
}
