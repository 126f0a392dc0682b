import type { RunCompaction, RunLevels, SortedRun } from './types.ts';

export interface LazyLevelingOptions {
  /** Number of runs that fill a level, which is also the size ratio of adjacent levels' runs. */
  readonly ratio: number;
  /** Bytes of a run of level 0. */
  readonly runBytes: number;
}

/**
 * Lazy leveling, from “Dostoevsky” (Dayan and Idreos, 2018), by the rules of the prototype in
 * IntersectMBO/lsm-tree (`ScheduledMerges.hs`): a full level is merged into one run of the next.
 * The last level alone is a single run, which takes part in each merge into it. When it has
 * become too large for its level, it moves on, and is the last of a deeper tree.
 */
export function pickLazyLeveling<R extends SortedRun>(
  levels: RunLevels<R>,
  { ratio, runBytes }: LazyLevelingOptions,
): RunCompaction<R> | null {
  const last = levels.findLastIndex((runs) => runs.length > 0);
  const full = levels.findIndex(
    (runs, level) => runs.length >= ratio && (level === 0 || level < last),
  );
  if (full < 0) return null;
  const outputLevel = full + 1;
  const reason = 'a level is full';
  const resident = outputLevel === last ? levels[outputLevel]![0]! : undefined;
  if (resident === undefined) return { kind: 'merge', inputs: levels[full]!, outputLevel, reason };
  if (resident.bytes > runBytes * ratio ** (outputLevel + 1))
    return {
      kind: 'move',
      inputs: [resident],
      outputLevel: outputLevel + 1,
      reason: 'the last run is too large',
    };
  return { kind: 'merge', inputs: [...levels[full]!, resident], outputLevel, reason };
}
