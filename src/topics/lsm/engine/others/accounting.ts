import type { FastEdit, FastResult } from '../fast/types.ts';
import {
  readAmplification,
  spaceAmplification,
  writeAmplification,
  writeAmplificationWithLog,
} from '../sim/amplification.ts';
import { NO_COUNTERS } from '../sim/counters.ts';
import type { Counters, SimConfig } from '../sim/types.ts';
import { createEmptyVersion } from '../tree/version.ts';
import { initWorkload, nextOperation } from '../workloads/generate.ts';

/** File added by an edit. Defaults: level 0, and the whole key space. */
export interface AddedFile {
  readonly number: number;
  readonly bytes: number;
  readonly level?: number;
  readonly keys?: readonly [first: number, last: number];
}

/** Running compaction; `finish` applies its effect at the simulated time `end`. */
interface BackgroundJob {
  readonly userBytesAtStart: number;
  end: number;
  finish(userBytesAtStart: number): void;
}

/**
 * Counters, edits and simulated clock of a non-LSM store, in the fast engine's terms so that the
 * results are comparable.
 */
export class StoreAccounting {
  readonly edits: FastEdit[] = [];
  readonly #liveBytesByKey: Uint32Array;
  readonly #counters = structuredClone(NO_COUNTERS) as {
    -readonly [K in keyof Counters]: Counters[K];
  } & { compactionRead: number[]; compactionWritten: number[] };
  readonly config: SimConfig;
  clock = 0;
  #job: BackgroundJob | null = null;
  /** Completion time of each buffer write, in simulated microseconds. */
  readonly #writeEndTimes: number[] = [];
  #longestStallMicros = 0;
  /** Whether the workload has ended, so that writes stall no client. */
  #hasWorkloadEnded = false;

  constructor(config: SimConfig) {
    this.config = config;
    this.#liveBytesByKey = new Uint32Array(config.keys);
  }

  get userBytes(): number {
    return this.#counters.userBytes;
  }

  get isIdle(): boolean {
    return this.#job === null;
  }

  /** Starts a background job that reads and writes `ioBytes` in total. */
  startJob(ioBytes: number, finish: BackgroundJob['finish']): void {
    const end = this.clock + ioBytes / this.config.timing.backgroundBytesPerMicro;
    this.#job = { userBytesAtStart: this.userBytes, end, finish };
  }

  /** Finishes the background jobs that end by the simulated time `until`. */
  finishDueJobs(until = this.clock): void {
    while (this.#job && this.#job.end <= until) {
      const { userBytesAtStart, finish } = this.#job;
      this.#job = null;
      finish(userBytesAtStart);
    }
  }

  /**
   * Writes a full buffer, delaying the background job. Stalls the client while more than
   * `maxPendingBuffers` are in flight.
   */
  writeBuffer(bytes: number, maxPendingBuffers: number): void {
    const micros = bytes / this.config.timing.backgroundBytesPerMicro;
    const written = this.#writeEndTimes;
    written.push(Math.max(this.clock, written.at(-1) ?? 0) + micros);
    if (this.#job) this.#job.end += micros;
    const wait = Math.round((written.at(-1 - maxPendingBuffers) ?? 0) - this.clock);
    if (wait <= 0 || this.#hasWorkloadEnded) return;
    this.clock += wait;
    this.#counters.stallMicros += wait;
    this.#longestStallMicros = Math.max(this.#longestStallMicros, wait);
  }

  /**
   * Yields each write of the workload, advancing the clock and counters. `bytes` is 0 for a delete.
   */
  *generateWrites(seed: number): Generator<{ key: number; bytes: number }, void, void> {
    const { workload, keys, keyBytes, timing } = this.config;
    const counters = this.#counters;
    let state = initWorkload(workload, keys, seed);
    for (;;) {
      const { operation, state: next } = nextOperation(workload, keys, state);
      this.#hasWorkloadEnded = operation === null;
      if (operation === null) return;
      state = next;
      const { kind, key } = operation;
      if (kind === 'get' || kind === 'scan') continue;
      const bytes = kind === 'delete' ? 0 : keyBytes + operation.bytes;
      counters.userBytes += keyBytes + (kind === 'delete' ? 0 : operation.bytes);
      counters.liveBytes += bytes - this.#liveBytesByKey[key]!;
      this.#liveBytesByKey[key] = bytes;
      counters[bytes === 0 ? 'deletes' : 'puts']++;
      this.clock += timing.writeMicros;
      this.finishDueJobs();
      yield { key, bytes };
    }
  }

  /** Records a flush, or a compaction if `userBytesAtStart` is passed. */
  recordEdit(
    written: number,
    removed: readonly number[],
    added: readonly AddedFile[],
    userBytesAtStart?: number,
  ) {
    const counters = this.#counters;
    const kind = userBytesAtStart === undefined ? 'flush' : 'compaction';
    if (kind === 'flush') counters.flushBytes += written;
    else counters.compactionWritten[0]! += written;
    counters[kind === 'flush' ? 'flushes' : 'compactions']++;
    const key = (userBytes: number) => ({ user: userBytes, seq: 0, type: 'put' }) as const;
    const every = [0, this.config.keys - 1] as const;
    this.edits.push({
      kind,
      level: 0,
      deleted: removed.map((number) => ({ level: 0, number })),
      added: added.map(({ number, bytes, level = 0, keys: [first, last] = every }) => ({
        level,
        file: { number, bytes, smallest: key(first), largest: key(last) },
      })),
      clock: this.clock,
      backgroundClock: this.clock,
      counters: { ...structuredClone(counters) },
      lostKeys: 0,
      longestStallMicros: this.#longestStallMicros,
      ...(userBytesAtStart !== undefined && { userBytesAtStart }),
    });
  }

  /**
   * Sets the current disk usage. `peakBytes` includes both the inputs and outputs of a compaction.
   */
  setDiskBytes(bytes: number, peakBytes = bytes): void {
    this.#counters.tableBytes = bytes;
    this.#counters.peakBytes = Math.max(this.#counters.peakBytes, peakBytes);
  }

  getResult(): FastResult {
    const counters = this.#counters;
    return {
      counters,
      writeAmplification: writeAmplification(counters),
      writeAmplificationWithLog: writeAmplificationWithLog(counters),
      spaceAmplification: spaceAmplification(counters),
      readAmplification: readAmplification(counters),
      version: createEmptyVersion(),
      edits: this.edits,
      clock: this.clock,
      backgroundClock: this.clock,
      longestStallMicros: this.#longestStallMicros,
    };
  }
}
