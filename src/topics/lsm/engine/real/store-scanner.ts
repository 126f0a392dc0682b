import { group } from 'd3-array';
import { ByteReader, decodeLatin1, readFixed } from './coding.ts';
import { readRecords } from './log-format.ts';
import { readTableEntries, type TableEntry } from './table.ts';
import { parseTableNumber } from './table-name.ts';

/**
 * Key, tombstone and byte counts from a scan of the SSTables and the write-ahead log. `lsm explain
 * --count` prints these keys.
 */
export interface StoreContents {
  /** Number of live keys. */
  readonly alive: number;
  /** Uncompressed bytes of the live keys and their newest values. */
  readonly aliveBytes: number;
  /** Uncompressed bytes of all versions of deleted keys. */
  readonly deletedBytes: number;
  /** Uncompressed bytes of the older versions of live keys. */
  readonly overwrittenBytes: number;
  /** Average bytes written between a put and its delete; `null` if no such pair was found. */
  readonly lifeBytes: number | null;
  /** Number of tombstones by level. */
  readonly deletes: readonly number[];
  readonly entries: number;
  /** Counts by file number. */
  readonly tables: Readonly<Record<number, TableCounts>>;
  /** Total size of the scanned tables and logs. */
  readonly diskBytes: number;
  /** Estimated disk bytes of the live data, assuming uniform compression. */
  readonly aliveOnDisk: number;
  /** One message per damaged table or write-ahead log. */
  readonly problems: readonly string[];
  /** Whether tables were omitted, since the scan had reached the limit on distinct keys. */
  readonly stopped: boolean;
}

export interface TableCounts {
  readonly entries: number;
  readonly deletes: number;
}

/** The newest version of a key. */
export interface NewestEntry {
  /** User key as Latin-1, one character per byte. */
  readonly key: string;
  readonly bytes: number;
  readonly isTombstone: boolean;
}

interface KeyHistory extends NewestEntry {
  seq: number;
  bytes: number;
  isTombstone: boolean;
  allVersionsBytes: number;
  table: number;
  /** Writes between a tombstone and the put that it hides; `NO_DISTANCE` without such a pair. */
  deleteDistance: number;
}

/** Limit on distinct keys, set by the memory of a browser tab. */
const MAX_KEYS = 3_000_000;
const NO_DISTANCE = Number.POSITIVE_INFINITY;
/** Pseudo file number for entries of the write-ahead log; no table has it. */
export const WAL_TABLE_NUMBER = 0;

/** Scans a store's tables in any order, and finds each key's newest version by sequence number. */
export class StoreScanner {
  readonly #historyByKey = new Map<string, KeyHistory>();
  readonly #deletes: number[] = Array.from({ length: 7 }, () => 0);
  readonly #tables: Record<number, TableCounts> = {};
  readonly #problems: string[] = [];
  #entries = 0;
  /** Size of the scanned tables on disk, and of their uncompressed entries. */
  #tableBytes = 0;
  #entryBytes = 0;
  #logBytes = 0;
  #isStopped = false;
  readonly #maxKeys: number;

  constructor(maxKeys: number = MAX_KEYS) {
    this.#maxKeys = maxKeys;
  }

  /** Whether a table was omitted for the limit on distinct keys, as all further ones will be. */
  get isStopped(): boolean {
    return this.#isStopped;
  }
  hasTable(table: number): boolean {
    return table in this.#tables;
  }
  get logBytes(): number {
    return this.#logBytes;
  }
  /** Bytes on disk for each byte of an entry. */
  get compressionRatio(): number {
    return this.#entryBytes > 0 ? this.#tableBytes / this.#entryBytes : 1;
  }

  /** Scans a table, unless the earlier ones have reached the limit on distinct keys. */
  addTable(name: string, level: number, table: Uint8Array): void {
    this.#isStopped ||= this.#historyByKey.size >= this.#maxKeys;
    if (this.#isStopped) return;
    const number = parseTableNumber(name) ?? -1;
    let [entries, deletes] = [0, 0];
    try {
      for (const entry of readTableEntries(table)) {
        entries++;
        if (entry.isTombstone) deletes++;
        this.#entryBytes += entry.bytes;
        this.#addEntry(entry, number);
      }
      this.#tableBytes += table.length;
    } catch (error) {
      this.#problems.push(`${name}: ${(error as Error).message}`);
    }
    this.#entries += entries;
    this.#deletes[level]! += deletes;
    this.#tables[number] = { entries, deletes };
  }

  /** Scans a write-ahead log, whose entries shadow those of the tables. */
  addLog(name: string, log: Uint8Array): void {
    this.#logBytes += log.length;
    const records = readRecords(name, log);
    let next = records.next();
    for (; !next.done; next = records.next())
      for (const entry of readWriteBatch(next.value.payload))
        this.#addEntry(entry, WAL_TABLE_NUMBER);
    if (next.value)
      this.#problems.push(`${name} at byte ${next.value.offset}: ${next.value.reason}`);
  }

  #addEntry({ key, seq, isTombstone, bytes }: TableEntry, table: number): void {
    const history = this.#historyByKey.get(key);
    if (!history) {
      this.#historyByKey.set(key, {
        key,
        seq,
        isTombstone,
        bytes,
        table,
        allVersionsBytes: bytes,
        deleteDistance: NO_DISTANCE,
      });
      return;
    }
    // Updated in place, since there are millions of keys.
    history.allVersionsBytes += bytes;
    const distance = Math.abs(history.seq - seq);
    if (seq > history.seq) {
      const deleteDistance = isTombstone && !history.isTombstone ? distance : NO_DISTANCE;
      Object.assign(history, { seq, isTombstone, bytes, table, deleteDistance });
    } else if (history.isTombstone && !isTombstone)
      history.deleteDistance = Math.min(history.deleteDistance, distance);
  }

  /** The newest versions of all keys, by the table that each is in. */
  groupNewestByTable(): ReadonlyMap<number, readonly NewestEntry[]> {
    return group(this.#historyByKey.values(), ({ table }) => table);
  }

  getContents(): StoreContents {
    let [alive, aliveBytes, deletedBytes, overwrittenBytes] = [0, 0, 0, 0];
    let [pairCount, distanceSum] = [0, 0];
    for (const {
      bytes,
      allVersionsBytes,
      isTombstone,
      deleteDistance,
    } of this.#historyByKey.values()) {
      if (isTombstone) deletedBytes += allVersionsBytes;
      else {
        alive++;
        aliveBytes += bytes;
        overwrittenBytes += allVersionsBytes - bytes;
      }
      if (deleteDistance === NO_DISTANCE) continue;
      pairCount++;
      distanceSum += deleteDistance;
    }
    return {
      lifeBytes:
        pairCount > 0 ? (distanceSum / pairCount) * (this.#entryBytes / this.#entries) : null,
      alive,
      aliveBytes,
      deletedBytes,
      overwrittenBytes,
      deletes: this.#deletes,
      entries: this.#entries,
      tables: this.#tables,
      diskBytes: this.#tableBytes + this.#logBytes,
      aliveOnDisk: Math.round(aliveBytes * this.compressionRatio),
      problems: this.#problems,
      stopped: this.#isStopped,
    };
  }
}

/** A record of the log: a sequence number, a count, and then puts and deletes (db/write_batch.cc). */
function* readWriteBatch(batch: Uint8Array): Generator<TableEntry, void, void> {
  let seq = readFixed(batch, 0, 7);
  const reader = new ByteReader(batch, 12);
  while (!reader.isAtEnd) {
    const isTombstone = reader.readBytes(1)?.[0] === 0;
    const key = reader.readLengthPrefixed();
    const value = isTombstone ? null : reader.readLengthPrefixed();
    if (key === null || (!isTombstone && value === null)) return;
    yield {
      key: decodeLatin1(key),
      seq: seq++,
      isTombstone,
      bytes: key.length + (value?.length ?? 0),
    };
  }
}
