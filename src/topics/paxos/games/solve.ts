import { range } from 'd3-array';
import type { Solver } from '#core/challenge.ts';
import type { SlicedTask } from '#core/slices.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { countPromises, listProposedValues, listVoters } from '../engine/game/messages.ts';
import { findShortestRun, type Goal } from '../engine/game/shortest-run.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import {
  listViableValues,
  type PollAction,
  type PollState,
  pollEngine,
} from '../engine/majority-vote/poll.ts';
import { searchPacked } from '../engine/packed/search.ts';
import { isRuleOff } from '../engine/spec/broken-rules.ts';
import { checkAgreement } from '../engine/spec/invariants.ts';
import { getMinQuorumSize } from '../engine/spec/model-config.ts';
import { toGameActions } from '../scenarios/counterexample.ts';
import { getProspect } from './prospects.ts';

/**
 * Finds a shortest sequence of actions to two chosen values, or `null`. Valid only if no member is
 * crashed, since only `spec` is searched at first.
 */
export function* findShortestSolution(
  state: GameState,
): SlicedTask<unknown, readonly GameAction[] | null> {
  const { spec } = state;
  if (isRuleOff(spec.board, 'amnesia') && countMissingMoves(state) === Infinity) return null;
  const { violation } = yield* searchPacked(spec.board, { symmetry: true, from: spec });
  const actions = violation && toGameActions(violation.actions);
  return !actions || isPlayable(state, actions) ? actions : yield* searchWithCrashes(state);
}

function isPlayable(start: GameState, actions: readonly GameAction[]): boolean {
  let state = start;
  for (const action of actions) {
    if (gameEngine.refusalReason(state, action) !== null) return false;
    state = gameEngine.step(state, action).state;
  }
  return true;
}

/** Returns a lower bound on the moves until two ballots have chosen the two values. */
function countMissingMoves(state: GameState): number {
  const { spec } = state;
  const quorum = getMinQuorumSize(spec.board.quorums2);
  const [green, blue] = [0, 1].map((value) =>
    range(spec.board.ballots).map((ballot) => {
      if (getProspect(spec, ballot, value) !== 'open') return Infinity;
      const isProposed = listProposedValues(state, ballot).length > 0;
      const phase1 = isProposed ? 0 : 1 + Math.max(0, quorum - countPromises(state, ballot));
      return phase1 + Math.max(0, quorum - listVoters(state, ballot, value).length);
    }),
  );
  return Math.min(
    ...green!.flatMap((one, at) => blue!.toSpliced(at, 1).map((other) => one + other)),
  );
}

/**
 * Searches the states of the game itself. In the specification, an acceptor that has lost its state
 * can answer a message again, but on the board that card is gone.
 */
function* searchWithCrashes(start: GameState): SlicedTask<unknown, readonly GameAction[] | null> {
  const { moves } = yield* findShortestRun(start, {
    isReached: ({ spec }) => checkAgreement(spec) !== null,
    distance: countMissingMoves,
    isUseful: (action, { crashed }) =>
      crashed === 0
        ? ['ask', 'promise', 'propose', 'vote', 'crash'].includes(action.type)
        : action.type === 'restart' && action.memory === 'lost',
    prefersFirst: true,
  });
  return moves;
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
