/** Sorted run stored as one file that may span the whole key space. */
export interface SortedRun {
  readonly number: number;
  readonly bytes: number;
  readonly minSeq: number;
  readonly maxSeq: number;
}

/** Compaction of whole sorted runs, as a picker returns it. */
export interface RunCompaction<R extends SortedRun = SortedRun> {
  /** `move` changes a run's level without rewriting it; `drop` deletes runs with their data. */
  readonly kind: 'merge' | 'move' | 'drop';
  readonly inputs: readonly R[];
  readonly outputLevel: number;
  /** Rule that triggered it, named as in its source. */
  readonly reason: string;
}

/** Runs by level, the newest of a level first. */
export type RunLevels<R extends SortedRun = SortedRun> = readonly (readonly R[])[];

export function sumRunBytes(runs: readonly SortedRun[]): number {
  return runs.reduce((sum, { bytes }) => sum + bytes, 0);
}
