import { isStalling } from '../../engine/running/captions.ts';
import { DISK_MBS, measureHeld, measureLive } from '../../engine/running/disk.ts';
import type { RunningState } from '../../engine/running/engine.ts';
import { measureRates, type Rates } from '../../engine/running/store.ts';

/** What the gauges show. Sizes are in megabytes. */
export interface Readings extends Rates {
  readonly held: number;
  readonly live: number;
  readonly isStalling: boolean;
  /** Whether the rate is still the one with which the figure opened. */
  readonly isInviting: boolean;
}

export function takeReadings(state: RunningState): Readings {
  const rates = measureRates(state);
  return {
    ...rates,
    // A write's log is counted at once, so the mean of the first few ticks can be slightly too high.
    disk: Math.min(DISK_MBS, rates.disk),
    held: measureHeld(state.run),
    live: measureLive(state.run),
    isStalling: isStalling(state),
    isInviting: state.clock.actionCount === 0 && !state.config.isSuccessor,
  };
}

/** Returns the readings at a share of the way between two frames. */
export function mixReadings(from: Readings, to: Readings, share: number): Readings {
  const names = ['client', 'log', 'flush', 'compaction', 'held', 'live'] as const;
  const mixed = names.map((name) => [name, from[name] + (to[name] - from[name]) * share]);
  return { ...to, ...Object.fromEntries(mixed) };
}
