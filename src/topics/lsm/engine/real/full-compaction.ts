import { sum } from 'd3-array';
import { completeInputs } from '../tree/picker.ts';
import { isBaseLevelForKey, pickFlushLevel } from '../tree/placement.ts';
import type { Version } from '../tree/types.ts';
import { applyChanges, findOverlappingFiles, sumFileBytes } from '../tree/version.ts';
import { BYTEWISE_COMPARATOR, getKeyOrder, type KeyOrder } from './key-order.ts';
import type { ReplayState } from './replay.ts';
import {
  type NewestEntry,
  type StoreScanner,
  type TableCounts,
  WAL_TABLE_NUMBER,
} from './store-scanner.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';
import type { RecordedOutcome, RecordedStep } from './window.ts';

/**
 * Predicted result of compacting the whole key range. Sizes are estimates from the average
 * compression ratio.
 */
export interface FullCompaction {
  /** Flush of the log, one step per compacted level, and a last step for the final tree. */
  readonly steps: readonly RecordedStep[];
  /** Entry counts of the output tables, by file number. */
  readonly tables: Readonly<Record<number, TableCounts>>;
  readonly readBytes: number;
  readonly writtenBytes: number;
  readonly remainingBytes: number;
}

/** Version, with the newest entries of keys that each of its tables holds. */
interface Tree {
  readonly version: Version<RealFile>;
  readonly entriesByTable: ReadonlyMap<number, readonly NewestEntry[]>;
}

/**
 * Simulates `DBImpl::CompactRange` on a scanned store. A shadowed entry is dropped by the first
 * compaction that reads it, since all newer ones have reached it by then. Returns `null` if the
 * store's picker or comparator is unsupported, or the scan is incomplete.
 */
export function simulateFullCompaction(
  last: ReplayState,
  scanner: StoreScanner,
  order: KeyOrder,
): FullCompaction | null {
  const { problems, stopped } = scanner.getContents();
  const missing = last.version.levels.flat().some(({ number }) => !scanner.hasTable(number));
  if (last.config.isComparable === false || problems.length > 0 || stopped || missing) return null;
  return new FullCompactionSimulator(last, scanner, order).run();
}

class FullCompactionSimulator {
  readonly #last: ReplayState;
  readonly #compressionRatio: number;
  readonly #logBytes: number;
  readonly #steps: RecordedStep[] = [];
  readonly #tables: Record<number, TableCounts> = {};
  #tree: Tree;
  #lastFileNumber: number;
  #readBytes = 0;
  #writtenBytes = 0;

  constructor(last: ReplayState, scanner: StoreScanner, order: KeyOrder) {
    this.#last = last;
    this.#compressionRatio = scanner.compressionRatio;
    this.#logBytes = scanner.logBytes;
    this.#tree = {
      version: last.version,
      entriesByTable: sortEntries(scanner.groupNewestByTable(), order),
    };
    this.#lastFileNumber = Math.max(0, ...last.version.levels.flat().map(({ number }) => number));
  }

  run(): FullCompaction {
    this.#flushLog();
    const { levels } = this.#tree.version;
    const deepest = levels.findLastIndex((files) => files.length > 0);
    for (let level = 0; level < Math.max(1, deepest); level++) this.#mergeLevel(level);
    if (this.#steps.length > 0) this.#recordStep('other', NO_CHANGE, null);
    return {
      steps: this.#steps,
      tables: this.#tables,
      readBytes: this.#readBytes,
      writtenBytes: this.#writtenBytes,
      remainingBytes: sumFileBytes(this.#tree.version.levels.flat()),
    };
  }

  #flushLog(): void {
    const held = this.#tree.entriesByTable.get(WAL_TABLE_NUMBER) ?? [];
    if (held.length === 0) return;
    // A flush keeps every entry of the log; only compactions drop any.
    const file = this.#createTable(held, this.#logBytes);
    const { options } = this.#last.config;
    const { smallest, largest } = file;
    const level = pickFlushLevel(this.#tree.version, smallest.user, largest.user, options);
    this.#applyEdit({ ...NO_CHANGE, added: [{ level, file }] }, [[file, held]]);
    this.#recordStep('flush', { ...NO_CHANGE, added: [{ level, file }] }, null);
  }

  /** `TEST_CompactRange`: compacts batch by batch until the level is empty. */
  #mergeLevel(level: number): void {
    const before = this.#tree.version;
    let from: string | null = null;
    for (;;) {
      const batch = this.#pickBatch(level, from);
      if (batch.length === 0) break;
      from = this.#merge(level, batch);
    }
    if (this.#tree.version === before) return;
    const edit = diffVersions(before, this.#tree.version);
    const at = (wanted: number) =>
      edit.deleted.filter((each) => each.level === wanted).map(({ number }) => number);
    const files = [at(level), at(level + 1)] as const;
    this.#recordStep('compaction', edit, { level, into: level + 1, files });
  }

  /** `VersionSet::CompactRange`: below level 0 about as much as one table holds. */
  #pickBatch(level: number, from: string | null): readonly RealFile[] {
    const files = findOverlappingFiles(this.#tree.version, level, from, null);
    if (level === 0) return files;
    let sum = 0;
    const last = files.findIndex((file) => {
      sum += file.bytes;
      return sum >= this.#last.config.options.maxFileBytes;
    });
    return last < 0 ? files : files.slice(0, last + 1);
  }

  /** Returns the last key of the upper level that it took. */
  #merge(level: number, batch: readonly RealFile[]): string {
    const { version, entriesByTable } = this.#tree;
    const { inputs } = completeInputs(version, level, batch, this.#last.config.options);
    const kept = inputs
      .flat()
      .flatMap(({ number }) => entriesByTable.get(number) ?? [])
      .filter(({ key, isTombstone }) => !isTombstone || !isBaseLevelForKey(version, level, key))
      .sort(byKey);
    const outputs = this.#splitOutputs(kept).map(
      (entries) => [this.#createTable(entries), entries] as const,
    );
    const deleted = inputs.flatMap((files, below) =>
      files.map(({ number }) => ({ level: level + below, number })),
    );
    const added = outputs.map(([file]) => ({ level: level + 1, file }));
    this.#readBytes += sumFileBytes(inputs.flat());
    this.#applyEdit({ ...NO_CHANGE, deleted, added }, outputs);
    return inputs[0].at(-1)!.largest.user;
  }

  /** Splits entries into tables of the target size. */
  #splitOutputs(kept: readonly NewestEntry[]): readonly (readonly NewestEntry[])[] {
    const tables: NewestEntry[][] = [];
    let room = 0;
    for (const entry of kept) {
      if (room <= 0) {
        tables.push([]);
        room = this.#last.config.options.maxFileBytes / this.#compressionRatio;
      }
      tables.at(-1)!.push(entry);
      room -= entry.bytes;
    }
    return tables;
  }

  #createTable(held: readonly NewestEntry[], bytes = 0): RealFile {
    this.#lastFileNumber += 1;
    const deletes = held.filter(({ isTombstone }) => isTombstone).length;
    this.#tables[this.#lastFileNumber] = { entries: held.length, deletes };
    const heldBytes = sum(held, (entry) => entry.bytes);
    const end = (user: string) => ({ user, seq: 0, type: 'put' as const });
    return {
      number: this.#lastFileNumber,
      bytes: bytes || Math.round(heldBytes * this.#compressionRatio),
      smallest: end(held[0]!.key),
      largest: end(held.at(-1)!.key),
    };
  }

  #applyEdit(
    edit: VersionEdit,
    outputs: readonly (readonly [RealFile, readonly NewestEntry[]])[],
  ): void {
    const entriesByTable = new Map(this.#tree.entriesByTable);
    for (const { number } of edit.deleted) entriesByTable.delete(number);
    for (const [file, entries] of outputs) entriesByTable.set(file.number, entries);
    this.#writtenBytes += sumFileBytes(outputs.map(([file]) => file));
    this.#tree = { version: applyChanges(this.#tree.version, edit), entriesByTable };
  }

  #recordStep(
    kind: RecordedOutcome['kind'],
    edit: VersionEdit,
    taken: RecordedOutcome['taken'],
  ): void {
    const index = this.#last.index + this.#steps.length + 1;
    const added = edit.added.map(({ file }) => file.number);
    const { totals } = this.#last;
    const simulated = {
      placement: null,
      decision: null,
      judgement: null,
      isSimulated: true as const,
    };
    this.#steps.push({ edit, outcome: { index, kind, taken, added, totals, ...simulated } });
  }
}

const NO_CHANGE: VersionEdit = { pointers: [], deleted: [], added: [] };

const byKey = (a: NewestEntry, b: NewestEntry): number => (a.key < b.key ? -1 : 1);

/**
 * Converts keys to the sort keys that the replayed version uses, and sorts each table's entries.
 */
function sortEntries(
  tables: ReadonlyMap<number, readonly NewestEntry[]>,
  order: KeyOrder,
): Tree['entriesByTable'] {
  const bytewise = order.toSortKey === getKeyOrder(BYTEWISE_COMPARATOR).toSortKey;
  const bytesOf = (key: string) => Uint8Array.from(key, (byte) => byte.charCodeAt(0));
  const placed = (entry: NewestEntry): NewestEntry =>
    bytewise ? entry : { ...entry, key: order.toSortKey(bytesOf(entry.key)) };
  return new Map(
    Array.from(tables, ([number, entries]) => [number, entries.map(placed).sort(byKey)]),
  );
}

/** All changes of a level's merges in one edit, as if it had been one merge. */
function diffVersions(before: Version<RealFile>, after: Version<RealFile>): VersionEdit {
  const only = (these: Version<RealFile>, those: Version<RealFile>) =>
    these.levels.flatMap((files, level) => {
      const others = new Set(those.levels[level]);
      return files.filter((file) => !others.has(file)).map((file) => ({ level, file }));
    });
  const deleted = only(before, after).map(({ level, file }) => ({ level, number: file.number }));
  return { pointers: [], deleted, added: only(after, before) };
}
