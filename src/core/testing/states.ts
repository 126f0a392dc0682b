import type { Engine, LabEvent } from '../engine.ts';
import { type ExploreOptions, type ExploreResult, exploreAll } from '../search/explore.ts';

/** Searches all states, also past a violation, and returns them with the counts. */
export function collectStates<C, S, A, E extends LabEvent>(
  engine: Engine<C, S, A, E>,
  config: C,
  options: ExploreOptions<S> = {},
): ExploreResult<A> & { readonly states: readonly S[] } {
  const states = new Map<string, S>();
  const result = exploreAll(engine, config, 1, {
    ...options,
    continuesAfterViolation: true,
    stateKey(state) {
      const key = (options.stateKey ?? JSON.stringify)(state);
      states.set(key, state);
      return key;
    },
  });
  return { ...result, states: [...states.values()] };
}
