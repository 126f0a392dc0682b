import type { Settings } from './settings.ts';
import { simulate } from './simulation.ts';
import type { Trace } from './trace.ts';

/** Number of lazy traces whose requests stay in memory. Each has up to a few megabytes. */
export const MAX_KEPT_TRACES = 16;

/** Results of the simulation by their lazy trace, least recently read first. */
const kept = new Map<Trace, Trace>();

function load(lazy: Trace, seed: number): Trace {
  const trace = kept.get(lazy) ?? simulate(lazy.settings, seed);
  kept.delete(lazy);
  kept.set(lazy, trace);
  if (kept.size > MAX_KEPT_TRACES) kept.delete(kept.keys().next().value!);
  return trace;
}

/**
 * Creates a trace that is simulated when its requests are read, and again if it has been evicted
 * since. A run has a trace for each change, but the reader sees only one at a time.
 */
export function createLazyTrace(settings: Settings, seed: number): Trace {
  const trace: Trace = {
    settings,
    get requests() {
      return load(trace, seed).requests;
    },
    get attempts() {
      return load(trace, seed).attempts;
    },
  };
  return trace;
}
