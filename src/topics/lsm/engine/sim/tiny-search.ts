import {
  type ExploreOptions,
  type ExploreProgress,
  type ExploreResult,
  explore,
} from '#core/search/explore.ts';
import type { DisabledRules } from '../tree/options.ts';
import { createBoundedEngine, getStateKey, type SearchBounds } from './bounded.ts';
import { createTinyConfig } from './breakable.ts';
import type { SimAction } from './types.ts';

/** Searches the states of a tiny store breadth-first, until one violates an invariant. */
export function searchTinyStore(
  rules: DisabledRules,
  bounds: SearchBounds,
  keys = 1,
  limits: Pick<ExploreOptions<unknown>, 'maxStates' | 'maxBytes'> = {},
): Generator<ExploreProgress, ExploreResult<SimAction>, void> {
  const options = { stateKey: getStateKey, sliceSize: 100, ...limits };
  return explore(createBoundedEngine(bounds), createTinyConfig(rules, keys), 1, options);
}
