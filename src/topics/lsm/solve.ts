import type { Solver } from '../../lab/challenge.ts';
import { findViolation } from '../../lab/engine.ts';
import { explore } from '../../lab/explore.ts';
import { identifySim } from './engine/sim/bounded.ts';
import { simEngine } from './engine/sim/engine.ts';
import { replyOf } from './engine/sim/tiny-game.ts';
import type { SimAction, SimState } from './engine/sim/types.ts';

/** A player's action, and what the store answers by itself, until a promise is broken. */
function withReplies(from: SimState, action: SimAction): { state: SimState; actions: SimAction[] } {
  let { state } = simEngine.step(from, action);
  const actions = [action];
  for (;;) {
    const reply = findViolation(simEngine, state) ? null : replyOf(state);
    if (!reply) return { state, actions };
    state = simEngine.step(state, reply).state;
    actions.push(reply);
  }
}

/** The shortest way to a broken promise, among all that there are with these moves and so many writes. */
export const fewestSteps = (
  moves: readonly SimAction['type'][],
  writes: number,
): Solver<SimState, SimAction> =>
  function* (start) {
    const engine = {
      ...simEngine,
      init: () => start,
      enabled: (state: SimState) =>
        simEngine
          .enabled(state)
          .filter(({ type }) => moves.includes(type))
          .filter(({ type }) => type !== 'operate' || state.seq <= writes)
          .filter(({ type }) => type !== 'snapshot' || state.snapshots.length === 0),
      step: (state: SimState, action: SimAction) => ({
        state: withReplies(state, action).state,
        events: [],
      }),
    };
    const options = { stateKey: identifySim, sliceSize: 100 };
    const { violation } = yield* explore(engine, start.config, 1, options);
    if (!violation) return null;
    let state = start;
    return violation.actions.flatMap((action) => {
      const step = withReplies(state, action);
      state = step.state;
      return step.actions;
    });
  };
