import type { Solver } from './challenge.ts';
import type { PlayableEngine } from './engine.ts';
import { explore } from './explore.ts';

/** Creates a solver that searches breadth-first for a winning state, using only allowed actions. */
export const createSolver = <
  Config,
  State extends { readonly config: Config },
  Action,
  Event extends { kind: string },
>(
  engine: PlayableEngine<Config, State, Action, Event>,
  isWon: (state: State) => boolean,
  isAllowed: (state: State, action: Action) => boolean,
  stateKey: (state: State) => string,
): Solver<State, Action> =>
  function* (start) {
    const game = {
      ...engine,
      init: () => start,
      enabled: (state: State) => engine.enabled(state).filter((action) => isAllowed(state, action)),
      invariants: { open: (state: State) => (isWon(state) ? 'It is won.' : null) },
    };
    const { violation } = yield* explore(game, start.config, 1, { stateKey, sliceSize: 100 });
    return violation?.actions ?? null;
  };
