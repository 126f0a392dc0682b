import type { LayoutRules } from '../sim/layout.ts';
import type { Counters, Operation, SimConfig } from '../sim/types.ts';
import type { CompactPointers, Version } from '../tree/types.ts';
import type { WorkloadState } from '../workloads/types.ts';
import type { FastMemTable } from './memtable.ts';
import type { MergeResult } from './merge.ts';
import type { CompactionPlan, CompactionStrategy } from './strategy.ts';
import type { FastEdit, FastFile } from './types.ts';

/**
 * Running compaction. Its result is computed at the pick and installed when the clock reaches its
 * end.
 */
export interface FastCompaction {
  readonly plan: CompactionPlan;
  readonly result: MergeResult;
  /** Bytes that the client had written at the pick. */
  readonly userBytesAtStart: number;
  /** Simulated time of the pick, in microseconds. */
  readonly pickedAt: number;
  /** `pickedAt` plus the duration of the flushes that interrupted the compaction. */
  startedAt: number;
  /** File numbers of the outputs opened so far. */
  readonly outputNumbers: number[];
}

export interface FastFlush {
  readonly file: FastFile;
  readonly level: number;
}

export type MutableCounters = { -readonly [K in keyof Counters]: Counters[K] } & {
  compactionRead: number[];
  compactionWritten: number[];
};

/** Mutable state of a run of the fast engine. Clocks are in simulated microseconds. */
export interface FastRun {
  readonly config: SimConfig;
  readonly strategy: CompactionStrategy;
  readonly layout: LayoutRules;
  readonly hasReads: boolean;
  clock: number;
  backgroundClock: number;
  workload: WorkloadState;
  nextOperation: Operation | null;
  seq: number;
  /** Next unused file number. */
  nextFile: number;
  /** Size of the current write-ahead log. */
  logBytes: number;
  memtable: FastMemTable;
  immutable: FastMemTable | null;
  version: Version<FastFile>;
  /** Whether the strategy has anything to do, for the version as it is. */
  needsCompaction: boolean;
  pointers: CompactPointers<number>;
  compaction: FastCompaction | null;
  flush: FastFlush | null;
  /** Bytes of each key's newest version; 0 if it is deleted. */
  readonly liveBytesByKey: Uint32Array;
  /** Sequence number of each key's newest version; 0 if there is none or its file was dropped. */
  readonly newestSeqByKey: Uint32Array;
  /** Number of live keys whose newest version was in a dropped file. */
  lostKeys: number;
  longestStallMicros: number;
  readonly counters: MutableCounters;
  readonly edits: FastEdit[];
  readonly timeline: RunTimeline;
}

/** Time interval on the simulated clock, in microseconds. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Intervals of background jobs and write stalls. `slowed` marks a slowdown rather than a stop. */
export interface RunTimeline {
  readonly flushes: Span[];
  readonly compactions: (Span & {
    readonly files: readonly (readonly [level: number, files: number])[];
  })[];
  readonly stalls: (Span & { readonly cause: 'memtable' | 'level 0'; readonly slowed?: true })[];
}

export function copyCounters(counters: MutableCounters): Counters {
  return {
    ...counters,
    compactionRead: counters.compactionRead.slice(),
    compactionWritten: counters.compactionWritten.slice(),
  };
}

export function hasBackgroundWork(run: FastRun): boolean {
  return (
    run.compaction !== null || run.flush !== null || run.immutable !== null || run.needsCompaction
  );
}

export function isWrite({ kind }: Operation): boolean {
  return kind !== 'get' && kind !== 'scan';
}

export function isMemTableFull({ memtable, config }: FastRun): boolean {
  return memtable.count > 0 && memtable.bytes > config.options.writeBufferBytes;
}

/** Whether the next operation is a write that has to wait for the background thread. */
export function isWriteStalled(run: FastRun): boolean {
  if (run.nextOperation === null || !isMemTableFull(run) || !isWrite(run.nextOperation))
    return false;
  return run.immutable !== null || run.version.levels[0]!.length >= run.config.options.level0Stop;
}

/** Assigns file numbers to the outputs that the first `mergedEntries` entries opened. */
export function assignOutputNumbers(
  run: FastRun,
  compaction: FastCompaction,
  mergedEntries: number,
): void {
  const { outputs } = compaction.result;
  while (
    compaction.outputNumbers.length < outputs.length &&
    outputs[compaction.outputNumbers.length]!.firstInputIndex < mergedEntries
  )
    compaction.outputNumbers.push(run.nextFile++);
}
