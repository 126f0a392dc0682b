import { sum } from 'd3-array';
import { Cancelled, runInSlices, yieldToEventLoop } from '#core/slices.ts';
import { Service } from '#core/worker-service.ts';
import {
  isMetadataFile,
  isTooLarge,
  type NamedFile,
  openStoreInSteps,
  type ReplayReport,
} from '../cli/replay-command.ts';
import { createListConfig } from '../engine/fast/loads.ts';
import { advanceFastRun, getFastResult, startFastRun } from '../engine/fast/run.ts';
import type { FastRun } from '../engine/fast/state.ts';
import type { FastResult } from '../engine/fast/types.ts';
import { type CompactionForecast, forecastCompaction } from '../engine/real/forecast.ts';
import { type FullCompaction, simulateFullCompaction } from '../engine/real/full-compaction.ts';
import { BYTEWISE_COMPARATOR, getKeyOrder } from '../engine/real/key-order.ts';
import type { ReadError } from '../engine/real/log-format.ts';
import { recordWindow } from '../engine/real/record-window.ts';
import { type ReplayState, replayNext, replayStates } from '../engine/real/replay.ts';
import { type StoreContents, StoreScanner } from '../engine/real/store-scanner.ts';
import { parseTableNumber } from '../engine/real/table-name.ts';
import type { ReplayWindow } from '../engine/real/window.ts';
import { sumFileBytes } from '../engine/tree/version.ts';
import type { CsvWorkload } from '../paste/operations/csv.ts';
import { unpackOperations } from '../paste/operations/packed.ts';

/** Edits between two states kept to start a window from. */
const CHECKPOINT_EDITS = 500;

export interface ReplayProgress {
  readonly label: string;
  /** 0 to 1. */
  readonly fraction: number;
}

/** Totals of a replayed store; the edits themselves are fetched in windows. */
export interface StoreSummary {
  /** Name of the MANIFEST file. */
  readonly source: string;
  readonly edits: number;
  readonly flushes: number;
  readonly compactions: number;
  readonly moves: number;
  /** Number of compactions and moves for which our picker chose the same inputs. */
  readonly agree: number;
  /** Numbers of seek compactions and of manual compactions. */
  readonly seeks: number;
  readonly manual: number;
  /** Edits, from 1, at which our picker would have chosen otherwise. */
  readonly disagreeingEdits: readonly number[];
  readonly hasLog: boolean;
  readonly maxFileBytes: ReplayReport['maxFileBytes'];
  readonly problems: readonly ReadError[];
  /** Name of the store's comparator if it is not implemented; else `null`. */
  readonly unsupportedComparator: string | null;
  /** Size and next compaction of the current version. */
  readonly forecast: CompactionForecast;
}

/** Contents of a store, and the simulated full compaction if one is possible. */
export interface ScanResult {
  readonly contents: StoreContents;
  readonly fullCompaction: FullCompaction | null;
}

/** Final state of a run: file count by level, total table bytes, and write amplification. */
export interface WorkloadSummary {
  readonly levels: readonly number[];
  readonly bytes: number;
  readonly writeAmplification: number | null;
}

/**
 * Opens stores and records windows of their replay. Lives in a worker, or on the
 * page where there is none; it yields between slices in both. After a cancel the store
 * that was open before stays open.
 */
export class ReplayService extends Service {
  #last: ReplayState | null = null;
  #checkpoints: ReplayState[] = [];
  #source = '';
  #edits = 0;
  #order = getKeyOrder(BYTEWISE_COMPARATOR);

  /**
   * Reads and replays a store. Rejects with `Cancelled`; malformed files are reported in
   * `problems`.
   */
  async open(
    files: readonly File[],
    onProgress: (progress: ReplayProgress) => unknown = () => {},
  ): Promise<StoreSummary> {
    const isCancelled = this.beginTask();
    const named: NamedFile[] = [];
    for (const file of files.filter((f) => isMetadataFile(f.name))) {
      const { name, size } = file;
      if (isTooLarge(name, size)) named.push({ name, size, bytes: new Uint8Array() });
      else named.push({ name, bytes: new Uint8Array(await file.arrayBuffer()) });
    }
    const store = await runInSlices(openStoreInSteps(named), {
      isCancelled,
      onProgress: ({ stage, done, total }) =>
        onProgress({ label: `Reading the ${stage}`, fraction: done / Math.max(1, total) }),
    });
    const total = store.manifest?.count ?? 0;
    const replayed = await runInSlices(replayWithCheckpoints(replayStates(store.config)), {
      isCancelled,
      onProgress: (edit) =>
        onProgress({ label: 'Asking the picker', fraction: edit / Math.max(1, total) }),
    });
    this.#last = replayed.last;
    this.#checkpoints = replayed.checkpoints;
    this.#edits = total;
    this.#source = store.manifest?.file ?? '';
    this.#order = getKeyOrder(store.manifest?.comparator ?? BYTEWISE_COMPARATOR);
    const logs = files.filter(({ name }) => name.endsWith('.log'));
    const { totals } = replayed.last;
    return {
      source: this.#source,
      edits: total,
      flushes: totals.flushes,
      compactions: totals.compactions,
      moves: totals.moves,
      agree: totals.agree,
      seeks: totals.seek,
      manual: totals.manual,
      disagreeingEdits: replayed.disagree,
      hasLog: store.hasLog,
      maxFileBytes: store.maxFileBytes,
      problems: store.problems,
      unsupportedComparator: store.unsupportedComparator,
      forecast: forecastCompaction(
        replayed.last,
        sum(logs, ({ size }) => size),
      ),
    };
  }

  /**
   * Scans the tables and logs of the open store, and simulates a full compaction. Rejects with
   * `Cancelled`.
   */
  async scanTables(
    files: readonly File[],
    onProgress: (progress: ReplayProgress) => unknown,
  ): Promise<ScanResult> {
    const cancelled = this.beginTask();
    const scanner = new StoreScanner();
    const tables = this.#last?.version.levels.flatMap((levelFiles, level) =>
      levelFiles.map(({ number }) => [number, level] as const),
    );
    const named = new Map(files.map((file) => [parseTableNumber(file.name), file]));
    for (const [i, [number, level]] of (tables ?? []).entries()) {
      if (cancelled()) throw new Cancelled();
      if (scanner.isStopped) break;
      const file = named.get(number);
      if (!file) continue;
      await onProgress({ label: 'Counting what is alive', fraction: i / tables!.length });
      scanner.addTable(file.name, level, new Uint8Array(await file.arrayBuffer()));
      await yieldToEventLoop();
    }
    for (const file of files.filter(({ name }) => name.endsWith('.log')))
      scanner.addLog(file.name, new Uint8Array(await file.arrayBuffer()));
    const fullCompaction = this.#last && simulateFullCompaction(this.#last, scanner, this.#order);
    return { contents: scanner.getContents(), fullCompaction };
  }

  /**
   * Runs a CSV workload with LevelDB's default options. Reports the fraction done; rejects with
   * `Cancelled`.
   */
  async runWorkload(
    { operations, keys, keyBytes }: CsvWorkload,
    onProgress: (share: number) => unknown,
  ): Promise<WorkloadSummary> {
    const isCancelled = this.beginTask();
    const run = startFastRun(createListConfig(unpackOperations(operations), keys, keyBytes), 1);
    const { version, writeAmplification } = await runInSlices(runSliced(run), {
      isCancelled,
      onProgress: (done) => onProgress(done / operations.ops.length),
    });
    return {
      levels: version.levels.map((files) => files.length),
      bytes: sumFileBytes(version.levels.flat()),
      writeAmplification,
    };
  }

  /** The window that begins after `first` edits, or as near before it as there is one. */
  async getWindow(first: number, scanTables: number): Promise<ReplayWindow> {
    const start = Math.max(0, Math.min(first, this.#edits - 1));
    let state = this.#checkpoints[Math.floor(start / CHECKPOINT_EDITS)];
    if (!state) throw new Error('No store is open.');
    while (state.index < start) state = replayNext(state);
    return recordWindow(this.#source, state, this.#edits, scanTables);
  }
}

const OPERATIONS_PER_SLICE = 500;

function* runSliced(run: FastRun): Generator<number, FastResult, void> {
  for (let done = 0; !advanceFastRun(run, OPERATIONS_PER_SLICE); done += OPERATIONS_PER_SLICE)
    yield done;
  return getFastResult(run);
}

interface CheckpointedReplay {
  readonly checkpoints: ReplayState[];
  readonly disagree: number[];
  readonly last: ReplayState;
}

function* replayWithCheckpoints(
  states: Iterable<ReplayState>,
): Generator<number, CheckpointedReplay, void> {
  const checkpoints: ReplayState[] = [];
  const disagree: number[] = [];
  let last: ReplayState | undefined;
  for (const state of states) {
    last = state;
    if (state.index % CHECKPOINT_EDITS === 0) checkpoints.push(state);
    if (state.judgement?.verdict === 'disagree') disagree.push(state.index);
    yield state.index;
  }
  return { checkpoints, disagree, last: last! };
}
