import { SearchService, type TimedCheck, type TimedProgress } from '#core/search/search-service.ts';
import { packedSearch } from '../engine/packed/search.ts';
import type { RaftAction, RaftConfig } from '../engine/types.ts';

/** Worker service that model-checks Leader Completeness and State Machine Safety. */
export class CheckService extends SearchService {
  async check(
    config: RaftConfig,
    onProgress: (progress: TimedProgress) => unknown,
  ): Promise<TimedCheck<RaftAction>> {
    const invariants = ['doomed', 'two-truths'] as const;
    return this.search(
      packedSearch(config, { symmetry: true, pruneMessages: true, invariants }),
      onProgress,
    );
  }
}
