import { expect, test } from 'vitest';
import { drawUnit, seedRandom } from '../../lab/random.ts';
import { runToEnd } from '../../lab/slices.ts';
import { createSolver as plainly } from '../../lab/solver.ts';
import { scaleRuns } from '../../lab/testing/thorough.ts';
import { board } from './engine/boards.ts';
import { raftEngine } from './engine/engine.ts';
import { INVARIANTS, type InvariantId } from './engine/invariants.ts';
import type { RaftAction, RaftConfig, RaftState } from './engine/types.ts';
import { offersIn } from './offers.ts';
import { fewestMoves } from './solve.ts';

const offered = (state: RaftState) =>
  offersIn(state)
    .flat()
    .flatMap(({ free, action }) => (free ? [action] : []));
/** The game as it is played, move by move, and nothing thrown away. */
const game = { ...raftEngine, enabled: offered };

/** A search move by move is slow: in the larger game it begins after a few. */
test.each<[InvariantId, RaftConfig, number]>([
  ['doomed', board([2, 1, 2], { broken: 'vote-for-any-log' }), 4],
  ['two-truths', board([1, 1, 2], { broken: 'forget-vote', restarts: true }), 0],
  ['two-truths', board([1, 1, 2]), 0],
])('%s: from anywhere in a game, the way is as short as can be played', (breach, config, first) => {
  const isOver = (state: RaftState) => INVARIANTS[breach](state) !== null;
  const solve = plainly(game, isOver, () => true, JSON.stringify);
  const length = (way: readonly RaftAction[] | null) => way?.length ?? null;
  let random = seedRandom(3);
  for (let run = 0; run < scaleRuns(4); run += 1) {
    let state = raftEngine.init(config, 1);
    for (let taken = 0; taken < 9 && !isOver(state); taken += 1) {
      if (taken >= first) {
        expect(length(runToEnd(fewestMoves(breach)(state)))).toBe(length(runToEnd(solve(state))));
      }
      const [unit, next] = drawUnit(random);
      random = next;
      const moves = offered(state);
      const action = moves[Math.floor(unit * moves.length)];
      if (!action) break;
      state = raftEngine.step(state, action).state;
    }
  }
});
