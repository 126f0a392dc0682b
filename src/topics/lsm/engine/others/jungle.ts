import type { FastResult } from '../fast/types.ts';
import type { SimConfig } from '../sim/types.ts';
import { type AddedFile, StoreAccounting } from './accounting.ts';
import { type BTree, countDirtyPages, createBTree, PAGE_BYTES, put } from './b-tree.ts';

/** Names and values as in Jungle (include/libjungle/db_config.h). */
const NUM_L0_PARTITIONS = 4;
const MIN_NUM_TABLES_PER_LEVEL = 8;
const COMPACTION_FACTOR = 3;
/** Both sizes count log files of 4 MiB: 16 MiB and 1 GiB. */
const MIN_FILE_SIZE_TO_COMPACT = 4;
const MAX_L0_TABLE_SIZE = 256;
/** Number of unflushed log files above which the client is throttled. */
const THROTTLING_NUM_LOG_FILES_SOFT = 16;
/** Lengths, time, sequence number and checksum of a record (ForestDB, `DocioHandle::appendDoc_Docio`). */
const HEADER_BYTES = 16 + 4 + 8 + 4;
/** Size of an index value, which is a record's offset in its file. */
const RECORD_OFFSET_BYTES = 8;

/** A file that is only appended to: records, and the pages of a B+tree that finds them. */
interface Table {
  readonly level: 0 | 1;
  /** Key range, `to` exclusive. Level-0 tables are hash partitions and span all keys. */
  readonly from: number;
  readonly to: number;
  /** The newest record of each key here: its bytes, or 0 for a delete. */
  readonly records: Map<number, number>;
  readonly index: BTree;
  /** File number. Changes with each append, so that edits record the size over time. */
  number: number;
  appends: number;
  bytes: number;
  liveRecordBytes: number;
}

/** Returns a table's size after a rewrite (ForestDB, `estimateSpaceUsedInternal`). */
const estimateLiveBytes = ({ liveRecordBytes, index }: Table): number =>
  liveRecordBytes + (index.leafPages + index.branchPages) * PAGE_BYTES;

/**
 * Jungle: levels as in an LSM tree, but each table is an append-only B+tree. A merge appends the
 * new records to the tables below, and a table is written anew only when two thirds of it are dead.
 * The pages of its index are reckoned as LMDB's are. The second index, by sequence number, is off;
 * and runs here are far from the terabyte that would ask for a level 2.
 */
export function runJungle(config: SimConfig, seed: number): FastResult {
  const store = new Jungle(config);
  for (const { key, bytes } of store.accounting.generateWrites(seed)) store.write(key, bytes);
  return store.close();
}

class Jungle {
  readonly accounting: StoreAccounting;
  readonly #config: SimConfig;
  readonly #level0: Table[];
  #level1: Table[] = [];
  /** Level-0 tables that are being merged into level 1. */
  #compactingTables: Table[] = [];
  #memtable = new Map<number, number>();
  #userBytesAtFlush = 0;
  #nextFileNumber = 1;

  constructor(config: SimConfig) {
    this.#config = config;
    this.accounting = new StoreAccounting(config);
    this.#level0 = Array.from({ length: NUM_L0_PARTITIONS }, () =>
      this.#createTable(0, 0, config.keys),
    );
  }

  write(key: number, bytes: number): void {
    this.#memtable.set(key, bytes);
    if (this.accounting.userBytes - this.#userBytesAtFlush >= this.#config.options.writeBufferBytes)
      this.#flush();
  }

  close(): FastResult {
    if (this.#memtable.size > 0) this.#flush();
    this.accounting.finishDueJobs(Number.POSITIVE_INFINITY);
    return this.accounting.getResult();
  }

  #createTable(level: Table['level'], from: number, to: number): Table {
    const index = createBTree(this.#config.keyBytes, RECORD_OFFSET_BYTES);
    const records = new Map<number, number>();
    return { level, from, to, records, index, number: 0, appends: 0, bytes: 0, liveRecordBytes: 0 };
  }

  /** Appends records and dirty index pages; returns the bytes written. */
  #append(table: Table, records: Iterable<readonly [key: number, bytes: number]>): number {
    const before = table.bytes;
    table.appends++;
    const sizeOf = (bytes: number) => HEADER_BYTES + (bytes || this.#config.keyBytes);
    for (const [key, bytes] of records) {
      const old = table.records.get(key);
      table.liveRecordBytes += sizeOf(bytes) - (old === undefined ? 0 : sizeOf(old));
      table.records.set(key, bytes);
      table.bytes += sizeOf(bytes);
      put(table.index, key, table.appends);
    }
    table.bytes += countDirtyPages(table.index.root, table.appends) * PAGE_BYTES;
    return table.bytes - before;
  }

  /** Records an edit that appends to some tables and removes others. */
  #recordEdit(
    written: number,
    appendedTables: readonly Table[],
    removedTables: readonly Table[],
    userBytesAtStart?: number,
  ): void {
    const removed = [...removedTables, ...appendedTables]
      .map(({ number }) => number)
      .filter((number) => number > 0);
    const added = appendedTables.map((table): AddedFile => {
      table.number = this.#nextFileNumber++;
      const { number, bytes, level, from, to } = table;
      return { number, bytes, level, keys: [from, to - 1] };
    });
    const all = [...this.#level0, ...this.#level1, ...this.#compactingTables];
    const bytes = all.reduce((sum, table) => sum + table.bytes, 0);
    this.accounting.setDiskBytes(
      bytes,
      bytes + removedTables.reduce((sum, table) => sum + table.bytes, 0),
    );
    this.accounting.recordEdit(written, removed, added, userBytesAtStart);
  }

  #flush(): void {
    const parts: [number, number][][] = this.#level0.map(() => []);
    for (const record of this.#memtable) parts[record[0] % NUM_L0_PARTITIONS]!.push(record);
    const appendedTables = this.#level0.filter((_, i) => parts[i]!.length > 0);
    const written = this.#level0.map((table, i) =>
      parts[i]!.length > 0 ? this.#append(table, parts[i]!) : 0,
    );
    this.accounting.writeBuffer(sum(written), THROTTLING_NUM_LOG_FILES_SOFT);
    this.#recordEdit(sum(written), appendedTables, []);
    this.#memtable = new Map();
    this.#userBytesAtFlush = this.accounting.userBytes;
    if (this.accounting.isIdle) this.#pickCompaction();
  }

  /** Starts the next compaction, as `chkL0CompactCond` and `chkLPCompactCond` choose it. */
  #pickCompaction(): void {
    const log = this.#config.options.writeBufferBytes;
    const isStale = (table: Table) =>
      table.bytes > MIN_FILE_SIZE_TO_COMPACT * log &&
      table.bytes > COMPACTION_FACTOR * estimateLiveBytes(table);
    const below = sum(this.#level1.map(({ bytes }) => bytes));
    const full = this.#level0.find(
      (table) =>
        estimateLiveBytes(table) > MAX_L0_TABLE_SIZE * log ||
        (isStale(table) && table.bytes * NUM_L0_PARTITIONS > below),
    );
    if (full) {
      this.#mergeDown(full);
      return;
    }
    const ratio = (table: Table) => table.bytes / estimateLiveBytes(table);
    const dead = this.#level1.filter(isStale).sort((a, b) => ratio(b) - ratio(a))[0];
    if (dead) this.#rewrite(dead);
  }

  #mergeDown(full: Table): void {
    this.#level0[this.#level0.indexOf(full)] = this.#createTable(0, 0, this.#config.keys);
    this.#compactingTables = [full];
    this.#startJob(2 * estimateLiveBytes(full), (userBytesAtStart) => {
      this.#compactingTables = [];
      const keys = [...full.records.keys()].sort((a, b) => a - b);
      if (this.#level1.length === 0) this.#level1 = this.#createLevel1Tables(keys);
      const appendedTables: Table[] = [];
      let written = 0;
      for (const table of this.#level1) {
        const keysInRange = keys.filter((key) => key >= table.from && key < table.to);
        if (keysInRange.length === 0) continue;
        written += this.#append(
          table,
          keysInRange.map((key) => [key, full.records.get(key)!]),
        );
        appendedTables.push(table);
      }
      this.#recordEdit(written, appendedTables, [full], userBytesAtStart);
    });
  }

  /** Creates the first tables of level 1, with equal shares of the keys. */
  #createLevel1Tables(keys: readonly number[]): Table[] {
    const borders = Array.from(
      { length: MIN_NUM_TABLES_PER_LEVEL - 1 },
      (_, i) => keys[Math.floor(((i + 1) * keys.length) / MIN_NUM_TABLES_PER_LEVEL)]!,
    );
    const ends = [...new Set([0, ...borders, this.#config.keys])];
    return ends.slice(1).map((to, i) => this.#createTable(1, ends[i]!, to));
  }

  #rewrite(dead: Table): void {
    this.#startJob(2 * estimateLiveBytes(dead), (userBytesAtStart) => {
      const replacement = this.#createTable(1, dead.from, dead.to);
      const newest = [...dead.records].filter(([, bytes]) => bytes > 0).sort(([a], [b]) => a - b);
      const written = this.#append(replacement, newest);
      this.#level1[this.#level1.indexOf(dead)] = replacement;
      this.#recordEdit(written, [replacement], [dead], userBytesAtStart);
    });
  }

  #startJob(work: number, finish: (userBytesAtStart: number) => void): void {
    this.accounting.startJob(work, (userBytesAtStart) => {
      finish(userBytesAtStart);
      this.#pickCompaction();
    });
  }
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
