/** Cause of a write stall: full memtables, too many level-0 files, or pending compaction bytes. */
export type StallCause = 'memtable' | 'level 0' | 'backlog';

/** Time interval, in microseconds since the first event of the LOG. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface CompactionSpan extends Span {
  /** Description of the inputs, such as “4 files of level 0 with 6 of level 1”. */
  readonly words: string;
}

export interface WriteStall extends Span {
  readonly cause: StallCause;
  /** Set if writes were only slowed down; absent if they were stopped. */
  readonly slowed?: true;
  /** Set if the stall had not ended when the LOG did. */
  readonly isOpen?: true;
}

/** Flushes, compactions and write stalls of a store over time. Its keys are stored in links. */
export interface StallTimeline {
  /** Implementation that wrote the LOG. */
  readonly maker: 'LevelDB' | 'goleveldb' | 'RocksDB' | 'simulated LevelDB';
  /** Total duration. */
  readonly micros: number;
  readonly flushes: readonly Span[];
  readonly merges: readonly CompactionSpan[];
  readonly waits: readonly WriteStall[];
}
