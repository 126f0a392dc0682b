import { SvelteMap } from 'svelte/reactivity';
import { runInSlices } from '#core/slices.ts';
import type { ModelExtension } from '../engine/run/extensions.ts';
import {
  countOutcomes,
  countOutcomesSliced,
  type OutcomeCounts,
} from '../engine/run/outcome-counts.ts';
import type { FlpState } from '../engine/run/types.ts';

const cache = new SvelteMap<string, OutcomeCounts>();
const startedKeys = new Set<string>();

const getCacheKey = ({ config, inputs }: FlpState, extension: ModelExtension | null) =>
  JSON.stringify([config.protocol, inputs, extension]);

/**
 * Reactively returns the counts for the run's inputs; `null` until ready. Outside a browser, counts
 * at once.
 */
export function readOutcomeCounts(
  state: FlpState,
  extension: ModelExtension | null,
): OutcomeCounts | null {
  const key = getCacheKey(state, extension);
  if (typeof window === 'undefined' && !cache.has(key)) {
    cache.set(key, countOutcomes(state.config.protocol, state.inputs, extension));
  }
  return cache.get(key) ?? null;
}

/** Starts counting in slices, unless already started. */
export async function requestOutcomeCounts(
  state: FlpState,
  extension: ModelExtension | null,
): Promise<void> {
  const key = getCacheKey(state, extension);
  if (startedKeys.has(key)) return;
  startedKeys.add(key);
  cache.set(
    key,
    await runInSlices(countOutcomesSliced(state.config.protocol, state.inputs, extension)),
  );
}
