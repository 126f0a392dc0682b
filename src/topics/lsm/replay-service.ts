import { Cancelled, runInSlices, yieldToEventLoop } from '../../lab/slices.ts';
import { Service } from '../../lab/worker-service.ts';
import { listedLoad } from './engine/fast/loads.ts';
import { advanceFast, fastResult, startFast } from './engine/fast/run.ts';
import type { FastRun } from './engine/fast/state.ts';
import type { FastResult } from './engine/fast/types.ts';
import { Census, type Contents } from './engine/real/census.ts';
import { BYTEWISE, orderOf } from './engine/real/key-order.ts';
import type { Break } from './engine/real/log-format.ts';
import { type Merged, mergeEverything } from './engine/real/merge-everything.ts';
import { type Outlook, outlookOf } from './engine/real/outlook.ts';
import { recordWindow } from './engine/real/record-window.ts';
import { type ReplayState, replayNext, replayStates } from './engine/real/replay.ts';
import {
  isDescriptor,
  isTooLarge,
  type NamedFile,
  openStoreInSteps,
  type ReplayDocument,
} from './engine/real/replay-command.ts';
import { tableNumber } from './engine/real/table-name.ts';
import type { ReplayWindow } from './engine/real/window.ts';
import { totalBytes } from './engine/tree/version.ts';
import type { CsvWorkload } from './operations/csv.ts';
import { unpack } from './operations/packed.ts';

/** Edits between two states kept to start a window from. */
const CHECKPOINT_EDITS = 500;

export interface ReplayProgress {
  readonly doing: string;
  /** 0 to 1. */
  readonly share: number;
}

/** What a page learns of a store at once; the edits themselves come in windows. */
export interface StoreSummary {
  readonly source: string;
  readonly edits: number;
  readonly flushes: number;
  readonly compactions: number;
  readonly moves: number;
  readonly agree: number;
  /** Compactions that were begun for reads, and by hand. */
  readonly seeks: number;
  readonly manual: number;
  /** Edits, from 1, at which our picker would have chosen otherwise. */
  readonly disagree: readonly number[];
  readonly log: boolean;
  readonly maxFileBytes: ReplayDocument['maxFileBytes'];
  readonly problems: readonly Break[];
  /** The comparator that its keys are ordered by, if it is not known here. */
  readonly foreignOrder: string | null;
  /** What it is, and what it does next, of its newest tree. */
  readonly outlook: Outlook;
}

/** What lies in a store, and what a merge of everything would make of it. */
export interface Counted {
  readonly contents: Contents;
  readonly merged: Merged | null;
}

/** How a load leaves a store: files by level, all of their bytes, and what each byte has cost. */
export interface WorkloadEnd {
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
  #states: ReplayState[] = [];
  #source = '';
  #edits = 0;
  #order = orderOf(BYTEWISE);

  /** Reads and replays a store. Rejects with `Cancelled`, or never for what the bytes hold. */
  async open(
    files: readonly File[],
    onProgress: (progress: ReplayProgress) => unknown = () => {},
  ): Promise<StoreSummary> {
    const isCancelled = this.beginTask();
    const named: NamedFile[] = [];
    for (const file of files.filter((f) => isDescriptor(f.name))) {
      const { name, size } = file;
      if (isTooLarge(name, size)) named.push({ name, size, bytes: new Uint8Array() });
      else named.push({ name, bytes: new Uint8Array(await file.arrayBuffer()) });
    }
    const store = await runInSlices(openStoreInSteps(named), {
      isCancelled,
      onProgress: ({ stage, done, total }) =>
        onProgress({ doing: `Reading the ${stage}`, share: done / Math.max(1, total) }),
    });
    const total = store.manifest?.count ?? 0;
    const replayed = await runInSlices(replayKeeping(replayStates(store.config)), {
      isCancelled,
      onProgress: (edit) =>
        onProgress({ doing: 'Asking the picker', share: edit / Math.max(1, total) }),
    });
    this.#last = replayed.last;
    this.#states = replayed.checkpoints;
    this.#edits = total;
    this.#source = store.manifest?.file ?? '';
    this.#order = orderOf(store.manifest?.comparator ?? BYTEWISE);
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
      disagree: replayed.disagree,
      log: store.hasLog,
      maxFileBytes: store.maxFileBytes,
      problems: store.problems,
      foreignOrder: store.foreignOrder,
      outlook: outlookOf(
        replayed.last,
        logs.reduce((sum, { size }) => sum + size, 0),
      ),
    };
  }

  /**
   * Counts the tables of the store that is open: what of it is alive, which deletes wait, and what
   * a merge of everything would leave. Rejects with `Cancelled`.
   */
  async count(
    files: readonly File[],
    onProgress: (progress: ReplayProgress) => unknown,
  ): Promise<Counted> {
    const cancelled = this.beginTask();
    const census = new Census();
    const tables = this.#last?.version.levels.flatMap((own, level) =>
      own.map(({ number }) => [number, level] as const),
    );
    const named = new Map(files.map((file) => [tableNumber(file.name), file]));
    for (const [i, [number, level]] of (tables ?? []).entries()) {
      if (cancelled()) throw new Cancelled();
      if (census.isFull) break;
      const file = named.get(number);
      if (!file) continue;
      await onProgress({ doing: 'Counting what is alive', share: i / tables!.length });
      census.add(file.name, level, new Uint8Array(await file.arrayBuffer()));
      await yieldToEventLoop();
    }
    for (const file of files.filter(({ name }) => name.endsWith('.log')))
      census.addLog(file.name, new Uint8Array(await file.arrayBuffer()));
    const merged = this.#last && mergeEverything(this.#last, census, this.#order);
    return { contents: census.result(), merged };
  }

  /**
   * What a reader's own operations leave in a LevelDB in which nothing is set. Reports the share that
   * is done, and rejects with `Cancelled`.
   */
  async endOf(
    { operations, keys, keyBytes }: CsvWorkload,
    onProgress: (share: number) => unknown,
  ): Promise<WorkloadEnd> {
    const isCancelled = this.beginTask();
    const run = startFast(listedLoad(unpack(operations), keys, keyBytes), 1);
    const { version, writeAmplification } = await runInSlices(advancing(run), {
      isCancelled,
      onProgress: (done) => onProgress(done / operations.ops.length),
    });
    return {
      levels: version.levels.map((files) => files.length),
      bytes: totalBytes(version.levels.flat()),
      writeAmplification,
    };
  }

  /** The window that begins after `first` edits, or as near before it as there is one. */
  async window(first: number, count: number): Promise<ReplayWindow> {
    const start = Math.max(0, Math.min(first, this.#edits - 1));
    let state = this.#states[Math.floor(start / CHECKPOINT_EDITS)];
    if (!state) throw new Error('No store is open.');
    while (state.index < start) state = replayNext(state);
    return recordWindow(this.#source, state, this.#edits, count);
  }
}

/** Operations that are run between two reports. */
const BATCH = 500;

function* advancing(run: FastRun): Generator<number, FastResult, void> {
  for (let done = 0; !advanceFast(run, BATCH); done += BATCH) yield done;
  return fastResult(run);
}

interface Replayed {
  readonly checkpoints: ReplayState[];
  readonly disagree: number[];
  readonly last: ReplayState;
}

function* replayKeeping(states: Iterable<ReplayState>): Generator<number, Replayed, void> {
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
