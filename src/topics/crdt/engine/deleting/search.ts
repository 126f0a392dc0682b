import type { Engine } from '#core/engine.ts';
import { type ExploreProgress, type ExploreResult, explore } from '#core/search/explore.ts';
import { toKey } from '../algorithm.ts';
import { deletingEngine } from './engine.ts';
import { listReplicaActions } from './legal.ts';
import type {
  Bounds,
  DeleteRule,
  DeletingAction,
  DeletingConfig,
  DeletingEvent,
  DeletingState,
} from './types.ts';

/** Names of the engine's invariants, in display order. */
export const GUARANTEES = ['nothing is lost', 'nothing jumps', 'convergence'] as const;
export type Guarantee = (typeof GUARANTEES)[number];

/** Bounds that give some 37,000 states with tombstones, searched in about a second. */
export const SEARCH_BOUNDS: Bounds = { letters: 4, deletions: 1 };

/** Returns a config with two authors and an empty text. */
export const createSearchConfig = (rule: DeleteRule): DeletingConfig => ({
  authors: ['Ada', 'Ben'],
  text: '',
  rule,
  bounds: SEARCH_BOUNDS,
});

/** Returns a key for deduplicating states: each replica's version vector and tree. */
export function getStateKey({ replicas, jumps }: DeletingState): string {
  const copies = replicas.map(
    ({ doc, versionVector }) =>
      `${versionVector}:${doc.map((e) => `${toKey(e.id)}<${toKey(e.parent)}@${e.time}${e.deleted ? '!' : ''}`).join(' ')}`,
  );
  return `${copies.join('|')}|${jumps.length}`;
}

/**
 * Searches all histories within the bounds, shortest first, for a violation of one of the
 * guarantees.
 */
export function searchDeletes(
  config: DeletingConfig,
  guarantees: readonly Guarantee[],
): Generator<ExploreProgress, ExploreResult<DeletingAction>, void> {
  const engine: Engine<DeletingConfig, DeletingState, DeletingAction, DeletingEvent> = {
    ...deletingEngine,
    enabled: listReplicaActions,
    invariants: Object.fromEntries(
      guarantees.map((name) => [name, deletingEngine.invariants[name]!]),
    ),
  };
  return explore(engine, config, 1, { stateKey: getStateKey, sliceSize: 50 });
}
