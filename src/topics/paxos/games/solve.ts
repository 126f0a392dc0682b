import type { Solver } from '#core/challenge.ts';
import type { SlicedTask } from '#core/slices.ts';
import { findShortestRun, type Goal } from '../engine/game/shortest-run.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import {
  listViableValues,
  type PollAction,
  type PollState,
  pollEngine,
} from '../engine/majority-vote/poll.ts';
import { searchPacked } from '../engine/packed/search.ts';
import { toGameActions } from '../scenarios/counterexample.ts';

/**
 * Finds a shortest sequence of actions to two chosen values, or `null`. Valid only if no member is
 * crashed, since only `spec` is searched.
 */
export function* findShortestSolution({
  spec,
}: GameState): SlicedTask<unknown, readonly GameAction[] | null> {
  const { violation } = yield* searchPacked(spec.board, { symmetry: true, from: spec });
  return violation && toGameActions(violation.actions);
}

/** Creates a solver that finds a shortest run to a goal. */
export const createGoalSolver = (goal: Goal): Solver<GameState, GameAction> =>
  function* (state) {
    return (yield* findShortestRun(state, { ...goal, prefersFirst: true })).moves;
  };

/** Finds the fewest votes after which no value can reach a majority, breadth first. */
export function* findShortestSplit(
  start: PollState,
): SlicedTask<unknown, readonly PollAction[] | null> {
  const paths = new Map([[String(start.votes), { state: start, moves: [] as PollAction[] }]]);
  for (const { state, moves } of paths.values()) {
    if (listViableValues(state).length === 0) return moves;
    for (const action of pollEngine.enabled(state)) {
      const next = pollEngine.step(state, action).state;
      const key = String(next.votes);
      if (!paths.has(key)) paths.set(key, { state: next, moves: [...moves, action] });
    }
    yield;
  }
  return null;
}
