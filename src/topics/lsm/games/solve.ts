import type { Solver } from '#core/challenge.ts';
import { findViolation } from '#core/engine.ts';
import { explore } from '#core/search/explore.ts';
import { getStateKey } from '../engine/sim/bounded.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { getAutomaticAction } from '../engine/sim/tiny-game.ts';
import type { SimAction, SimState } from '../engine/sim/types.ts';

/**
 * Applies a player's action and the automatic ones that follow, stopping at an invariant violation.
 */
function stepWithReplies(
  from: SimState,
  action: SimAction,
): { state: SimState; actions: SimAction[] } {
  let { state } = simEngine.step(from, action);
  const actions = [action];
  for (;;) {
    const reply = findViolation(simEngine, state) ? null : getAutomaticAction(state);
    if (!reply) return { state, actions };
    state = simEngine.step(state, reply).state;
    actions.push(reply);
  }
}

/**
 * Creates a solver that finds the shortest path to an invariant violation within the moves and
 * write limit.
 */
export const createSolver = (
  moves: readonly SimAction['type'][],
  maxWrites: number,
): Solver<SimState, SimAction> =>
  function* (start) {
    const engine = {
      ...simEngine,
      init: () => start,
      enabled: (state: SimState) =>
        simEngine
          .enabled(state)
          .filter(({ type }) => moves.includes(type))
          .filter(({ type }) => type !== 'operate' || state.seq < maxWrites)
          .filter(({ type }) => type !== 'snapshot' || state.snapshots.length === 0),
      step: (state: SimState, action: SimAction) => ({
        state: stepWithReplies(state, action).state,
        events: [],
      }),
    };
    const options = { stateKey: getStateKey, sliceSize: 100 };
    const { violation } = yield* explore(engine, start.config, 1, options);
    if (!violation) return null;
    let state = start;
    return violation.actions.flatMap((action) => {
      const step = stepWithReplies(state, action);
      state = step.state;
      return step.actions;
    });
  };
