import type { Solver } from '../challenge.ts';
import type { PlayableEngine } from '../engine.ts';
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

/**
 * Creates a solver for a game in which each action costs one move or none, replies included. It
 * searches breadth-first, the free actions before the others.
 */
export const createCheapestSolver = <Config, State, Action, Event extends { kind: string }>(
  engine: PlayableEngine<Config, State, Action, Event>,
  isWon: (state: State) => boolean,
  isFree: (state: State, action: Action) => boolean,
  stateKey: (state: State) => string,
): Solver<State, Action> =>
  function* (start) {
    const visited = new Set<string>();
    let level = [{ state: start, actions: [] as readonly Action[] }];
    while (level.length > 0) {
      const nextLevel: typeof level = [];
      // Free actions extend the level while it is iterated.
      for (const { state, actions } of level) {
        if (isWon(state)) return actions;
        const key = stateKey(state);
        if (visited.has(key)) continue;
        visited.add(key);
        for (const action of engine.enabled(state)) {
          const successor = {
            state: engine.step(state, action).state,
            actions: [...actions, action],
          };
          (isFree(state, action) ? level : nextLevel).push(successor);
        }
        yield;
      }
      level = nextLevel;
    }
    return null;
  };
