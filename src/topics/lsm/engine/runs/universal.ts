import { type RunCompaction, type RunLevels, type SortedRun, sumRunBytes } from './types.ts';

/** Names and values as in RocksDB (include/rocksdb/universal_compaction.h). */
export interface UniversalOptions {
  /** Minimum number of runs for a compaction (`level0_file_num_compaction_trigger`). */
  readonly trigger: number;
  /** Per cent that a run may be larger than all newer ones together, and still join them. */
  readonly sizeRatio: number;
  /** Per cent of the oldest run that the newer ones may take together. */
  readonly maxSizeAmplificationPercent: number;
}

export const UNIVERSAL_OPTIONS: UniversalOptions = {
  trigger: 4,
  sizeRatio: 1,
  maxSizeAmplificationPercent: 200,
};

/**
 * RocksDB's universal compaction of runs that all lie in level 0
 * (db/compaction/compaction_picker_universal.cc, `PickCompaction`, version 7.8): everything, if
 * the newer runs have grown too large beside the oldest; else neighbours of like size; else the
 * newest, as many as are too many.
 */
export function pickUniversal<R extends SortedRun>(
  levels: RunLevels<R>,
  options: UniversalOptions,
): RunCompaction<R> | null {
  const runs = levels[0]!;
  const { trigger, sizeRatio, maxSizeAmplificationPercent } = options;
  if (runs.length < Math.max(2, trigger)) return null;
  const newer = sumRunBytes(runs.slice(0, -1));
  if (newer * 100 >= maxSizeAmplificationPercent * runs.at(-1)!.bytes)
    return { kind: 'merge', inputs: runs, outputLevel: 0, reason: 'size amplification' };
  const alike = findSizeRatioRuns(runs, sizeRatio);
  if (alike) return { kind: 'merge', inputs: alike, outputLevel: 0, reason: 'size ratio' };
  const tooMany = runs.length - trigger + 1;
  if (tooMany < 2) return null;
  return {
    kind: 'merge',
    inputs: runs.slice(0, tooMany),
    outputLevel: 0,
    reason: 'number of runs',
  };
}

/** The newest stretch of runs in which none is larger than those before it, give or take the ratio. */
function findSizeRatioRuns<R extends SortedRun>(runs: readonly R[], sizeRatio: number): R[] | null {
  for (let first = 0; first < runs.length - 1; first++) {
    let end = first + 1;
    let sum = runs[first]!.bytes;
    while (end < runs.length && (sum * (100 + sizeRatio)) / 100 >= runs[end]!.bytes)
      sum += runs[end++]!.bytes;
    if (end - first >= 2) return runs.slice(first, end);
  }
  return null;
}
