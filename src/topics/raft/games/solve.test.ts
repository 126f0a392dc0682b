import { expect, test } from 'vitest';
import { drawUnit, seedRandom } from '#core/random.ts';
import { createSolver as plainly } from '#core/search/solver.ts';
import { runToEnd } from '#core/slices.ts';
import { scaleRuns } from '#core/testing/thorough.ts';
import { listOffers } from '../engine/board/offers.ts';
import { createRaftConfig } from '../engine/builders.ts';
import { raftEngine } from '../engine/engine.ts';
import { INVARIANTS, type InvariantId } from '../engine/invariants.ts';
import type { RaftAction, RaftConfig, RaftState } from '../engine/types.ts';
import { createViolationSolver } from './solve.ts';

const listLegalOffers = (state: RaftState) =>
  listOffers(state)
    .flat()
    .flatMap(({ isLegal, action }) => (isLegal ? [action] : []));
/** Plain engine restricted to the offered actions, without state reductions. */
const game = { ...raftEngine, enabled: listLegalOffers };

/** The plain search is slow, so in the larger game it starts after a few moves. */
test.each<[InvariantId, RaftConfig, number]>([
  ['doomed', createRaftConfig([2, 1, 2], { broken: 'vote-for-any-log' }), 4],
  ['two-truths', createRaftConfig([1, 1, 2], { broken: 'forget-vote', restarts: true }), 0],
  ['two-truths', createRaftConfig([1, 1, 2]), 0],
])(
  '%s: the packed solver finds a shortest playable path from any state',
  (invariant, config, first) => {
    const isOver = (state: RaftState) => INVARIANTS[invariant](state) !== null;
    const solve = plainly(game, isOver, () => true, JSON.stringify);
    const length = (path: readonly RaftAction[] | null) => path?.length ?? null;
    let random = seedRandom(3);
    for (let run = 0; run < scaleRuns(4); run += 1) {
      let state = raftEngine.init(config, 1);
      for (let stepCount = 0; stepCount < 9 && !isOver(state); stepCount += 1) {
        if (stepCount >= first) {
          expect(length(runToEnd(createViolationSolver(invariant)(state)))).toBe(
            length(runToEnd(solve(state))),
          );
        }
        const [unit, next] = drawUnit(random);
        random = next;
        const moves = listLegalOffers(state);
        const action = moves[Math.floor(unit * moves.length)];
        if (!action) break;
        state = raftEngine.step(state, action).state;
      }
    }
  },
);
