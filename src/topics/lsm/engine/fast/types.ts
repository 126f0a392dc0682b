import type { SortedRun } from '../runs/types.ts';
import type { Counters } from '../sim/types.ts';
import type { FileMeta, Version } from '../tree/types.ts';

/**
 * A table as three columns in internal-key order. `values` packs the value's
 * length and the type: twice the length, plus one for a put.
 */
export interface Columns {
  readonly keys: Uint32Array;
  readonly seqs: Uint32Array;
  readonly values: Uint32Array;
}

/** SSTable of the fast engine: metadata, range of sequence numbers, and entries. */
export interface FastFile extends FileMeta<number>, SortedRun {
  readonly columns: Columns;
}

/** A file as a MANIFEST records it. */
export type FileRecord = FileMeta<number>;

/** One version edit, with the clocks and counters after it was applied. */
export interface FastEdit {
  readonly kind: 'flush' | 'compaction' | 'move' | 'drop';
  /** Level of a flush's table, or of a compaction's upper inputs. */
  readonly level: number;
  readonly deleted: readonly { readonly level: number; readonly number: number }[];
  readonly added: readonly { readonly level: number; readonly file: FileRecord }[];
  /** Simulated microseconds of the client and of the background thread. */
  readonly clock: number;
  readonly backgroundClock: number;
  readonly counters: Counters;
  /** Bytes that the client had written when the compaction started; absent for other kinds. */
  readonly userBytesAtStart?: number;
  /** Number of keys whose newest version was dropped and that have not been written since. */
  readonly lostKeys: number;
  /** Longest single write stall so far. */
  readonly longestStallMicros: number;
}

export interface FastResult {
  readonly counters: Counters;
  readonly writeAmplification: number | null;
  readonly writeAmplificationWithLog: number | null;
  readonly spaceAmplification: number | null;
  readonly readAmplification: number | null;
  /** Final files by level. */
  readonly version: Version<FileRecord>;
  readonly edits: readonly FastEdit[];
  readonly clock: number;
  readonly backgroundClock: number;
  /** Longest single write stall of the run. */
  readonly longestStallMicros: number;
}
