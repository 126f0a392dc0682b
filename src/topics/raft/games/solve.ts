import type { Solver } from '#core/challenge.ts';
import type { InvariantId } from '../engine/invariants.ts';
import { packedSearch } from '../engine/packed/search.ts';
import type { RaftAction, RaftState } from '../engine/types.ts';

/** Creates a solver that searches exhaustively for the shortest path to a violation. */
export const createViolationSolver = (invariant: InvariantId): Solver<RaftState, RaftAction> =>
  function* (from) {
    const { violation } = yield* packedSearch(from.config, {
      from,
      invariants: [invariant],
      symmetry: true,
      pruneMessages: true,
      // Challenges offer neither commit messages nor stale messages.
      commitMessages: false,
      staleMessages: false,
    });
    return violation?.actions ?? null;
  };
