import type { StoreImplementation } from '../tree/options.ts';
import { computeScores, predictCompaction } from '../tree/picker.ts';
import { maxBytesForLevel, sumFileBytes } from '../tree/version.ts';
import type { ReplayState } from './replay.ts';

/** Size of a store and its next compaction; sizes in bytes. `lsm explain` prints these keys. */
export interface CompactionForecast {
  readonly maker: StoreImplementation;
  /** Number of tables. */
  readonly files: number;
  /** Total size of the tables and the write-ahead log. */
  readonly bytes: number;
  /** Compaction score of each level but the last; a level is compacted at 1 or more. */
  readonly scores: readonly number[];
  readonly writeBufferBytes: number;
  /**
   * Level with the highest score; `null` if all scores are 0. `held` (its size) and `limit` are
   * file counts for level 0, else bytes.
   */
  readonly fullest: {
    readonly level: number;
    readonly held: number;
    readonly limit: number;
  } | null;
  /**
   * Next compaction of that level: its input file numbers, and the count of inputs in the level
   * `below`. `null` if it cannot be predicted.
   */
  readonly next: {
    readonly files: readonly number[];
    readonly below: number;
    /** Total input bytes; 0 for a trivial move. */
    readonly rewritten: number;
  } | null;
}

/** Predicts the next compaction. `next` is `null` for stores with another picker. */
export function forecastCompaction(
  { version, pointers, config }: ReplayState,
  logBytes = 0,
): CompactionForecast {
  const { options, implementation = 'LevelDB', isComparable = true } = config;
  const tables = version.levels.flat();
  const due = predictCompaction(version, pointers, options);
  const level = due?.level ?? 0;
  const held = version.levels[level] ?? [];
  return {
    maker: implementation,
    files: tables.length,
    bytes: sumFileBytes(tables) + logBytes,
    scores: computeScores(version, options),
    writeBufferBytes: options.writeBufferBytes,
    fullest: due && {
      level,
      held: level === 0 ? held.length : sumFileBytes(held),
      limit: level === 0 ? options.level0Trigger : maxBytesForLevel(level, options),
    },
    next:
      due && isComparable
        ? {
            files: due.inputs[0].map(({ number }) => number),
            below: due.inputs[1].length,
            rewritten: due.trivialMove ? 0 : sumFileBytes(due.inputs.flat()),
          }
        : null,
  };
}
