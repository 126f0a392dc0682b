import type { EntryType } from '../tree/types.ts';

/**
 * Computes the byte sizes of LevelDB 1.20's log (db/log_writer.cc, db/write_batch.cc) and tables
 * (table/table_builder.cc, table/block_builder.cc, table/filter_block.cc) without writing them;
 * `arena.ts` does so for the memtable. Assumes incompressible values and zero-padded decimal keys.
 */

/** Parameters of the size computation. `logical` sizing counts only key and value bytes. */
export interface LayoutRules {
  readonly sizing: 'leveldb' | 'logical';
  readonly keyBytes: number;
  /** Bits of Bloom filter for each key; 0 for none. */
  readonly filterBits: number;
}

const BLOCK_BYTES = 4096;
const RESTART_INTERVAL = 16;
/** A byte for the compression type and four of checksum (table/format.h). */
const BLOCK_TRAILER_BYTES = 5;
const FOOTER_BYTES = 48;
/** Sequence number and type, behind every user key. */
const TAG_BYTES = 8;
/** A filter for every 2 KiB of the file (table/filter_block.cc). */
const FILTER_BASE = 2048;
const FILTER_NAME_BYTES = 'filter.leveldb.BuiltinBloomFilter2'.length;

/** Size accounting of a table under construction. Plain data, so that a frame can hold a copy. */
export interface TableLayout {
  readonly entries: number;
  /** Bytes of finished blocks: LevelDB's `TableBuilder::FileSize`, which the size cut looks at. */
  readonly offset: number;
  readonly blockBytes: number;
  /** Number of restart points in the current data block. */
  readonly restarts: number;
  /** Entries since the last restart point. */
  readonly sinceRestart: number;
  readonly pendingFilterKeys: number;
  readonly filterBytes: number;
  readonly filterCount: number;
  readonly indexBytes: number;
  readonly indexEntries: number;
  /** Length of the finished block that the index does not list yet, and where it began; -1 for none. */
  readonly pendingSize: number;
  readonly pendingOffset: number;
  readonly lastKey: number;
  readonly lastSeq: number;
  readonly lastType: EntryType;
}

export type MutableLayout = { -readonly [K in keyof TableLayout]: TableLayout[K] };

export const EMPTY_LAYOUT: TableLayout = {
  entries: 0,
  offset: 0,
  blockBytes: 0,
  restarts: 1,
  sinceRestart: 0,
  pendingFilterKeys: 0,
  filterBytes: 0,
  filterCount: 0,
  indexBytes: 0,
  indexEntries: 0,
  pendingSize: -1,
  pendingOffset: 0,
  lastKey: 0,
  lastSeq: 0,
  lastType: 'put',
};

/** Length of a number as a varint (util/coding.cc, `VarintLength`). */
export function getVarintLength(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  if (value < 0x200000) return 3;
  return value < 0x10000000 ? 4 : 5;
}

/** Leading digits that two keys share once both are padded to the same width. */
export function countSharedDigits(a: number, b: number, width: number): number {
  let shared = width;
  let x = a;
  let y = b;
  while (x !== y) {
    // Keys stay below 2^31, where this is division without a remainder, and fast.
    x = (x / 10) | 0;
    y = (y / 10) | 0;
    shared--;
  }
  return shared;
}

/** Equal bytes at the start of two tags: the type, then the sequence number, low byte first. */
function countSharedTagBytes(
  seqA: number,
  typeA: EntryType,
  seqB: number,
  typeB: EntryType,
): number {
  if (typeA !== typeB) return 0;
  let shared = 1;
  let x = seqA;
  let y = seqB;
  while (shared < TAG_BYTES && x % 256 === y % 256) {
    x = Math.floor(x / 256);
    y = Math.floor(y / 256);
    shared++;
  }
  return shared;
}

/** Adds an entry to a table (`TableBuilder::Add`, `BlockBuilder::Add`). Changes `layout`. */
export function addToLayout(
  layout: MutableLayout,
  rules: LayoutRules,
  key: number,
  seq: number,
  type: EntryType,
  valueBytes: number,
): void {
  if (rules.sizing === 'logical') {
    layout.entries++;
    layout.offset += rules.keyBytes + valueBytes;
    return;
  }
  if (layout.pendingSize >= 0) addIndexEntry(layout, separatorBytes(layout, rules, key));
  const internalBytes = rules.keyBytes + TAG_BYTES;
  let shared = 0;
  if (layout.sinceRestart === RESTART_INTERVAL) {
    layout.restarts++;
    layout.sinceRestart = 0;
  } else if (layout.blockBytes > 0) {
    shared =
      key === layout.lastKey
        ? rules.keyBytes + countSharedTagBytes(layout.lastSeq, layout.lastType, seq, type)
        : countSharedDigits(layout.lastKey, key, rules.keyBytes);
  }
  const unshared = internalBytes - shared;
  layout.blockBytes +=
    getVarintLength(shared) +
    getVarintLength(unshared) +
    getVarintLength(valueBytes) +
    unshared +
    valueBytes;
  layout.sinceRestart++;
  layout.pendingFilterKeys++;
  layout.entries++;
  layout.lastKey = key;
  layout.lastSeq = seq;
  layout.lastType = type;
  if (layout.blockBytes + 4 * layout.restarts + 4 >= BLOCK_BYTES) flushBlock(layout, rules);
}

/** `TableBuilder::Flush`: the data block goes to the file, and filters catch up with it. */
function flushBlock(layout: MutableLayout, rules: LayoutRules): void {
  if (layout.blockBytes === 0) return;
  layout.pendingOffset = layout.offset;
  layout.pendingSize = layout.blockBytes + 4 * layout.restarts + 4;
  layout.offset += layout.pendingSize + BLOCK_TRAILER_BYTES;
  layout.blockBytes = 0;
  layout.restarts = 1;
  layout.sinceRestart = 0;
  if (rules.filterBits === 0) return;
  const due = Math.floor(layout.offset / FILTER_BASE);
  while (layout.filterCount < due) addFilter(layout, rules);
}

/** The keys so far get one filter (util/bloom.cc, `CreateFilter`); further filters are empty. */
function addFilter(layout: MutableLayout, rules: LayoutRules): void {
  layout.filterCount++;
  if (layout.pendingFilterKeys === 0) return;
  const bits = Math.max(64, layout.pendingFilterKeys * rules.filterBits);
  layout.filterBytes += Math.ceil(bits / 8) + 1;
  layout.pendingFilterKeys = 0;
}

/**
 * Length of the index key between the last block and `next`: shortened to the
 * first digit that differs, if there is room to raise that digit
 * (util/comparator.cc, `FindShortestSeparator`).
 */
function separatorBytes(layout: TableLayout, rules: LayoutRules, next: number): number {
  const whole = rules.keyBytes + TAG_BYTES;
  if (next === layout.lastKey) return whole;
  const shared = countSharedDigits(layout.lastKey, next, rules.keyBytes);
  if (shared + 1 >= rules.keyBytes) return whole;
  const unit = 10 ** (rules.keyBytes - shared - 1);
  const raised = Math.floor(layout.lastKey / unit) + 1 < Math.floor(next / unit);
  return raised ? shared + 1 + TAG_BYTES : whole;
}

/** One index entry: its key in full (every entry is a restart point) and a block handle. */
function addIndexEntry(layout: MutableLayout, indexKeyBytes: number): void {
  const handle = getVarintLength(layout.pendingOffset) + getVarintLength(layout.pendingSize);
  layout.indexBytes +=
    1 + getVarintLength(indexKeyBytes) + getVarintLength(handle) + indexKeyBytes + handle;
  layout.indexEntries++;
  layout.pendingSize = -1;
}

/** Size of the file if it ended now (`TableBuilder::Finish`). Leaves `layout` as it was. */
export function getFinishedBytes(layout: TableLayout, rules: LayoutRules): number {
  if (rules.sizing === 'logical') return layout.offset;
  const last: MutableLayout = { ...layout };
  flushBlock(last, rules);
  let offset = last.offset;
  let metaBytes = 8;
  if (rules.filterBits > 0) {
    if (last.pendingFilterKeys > 0) addFilter(last, rules);
    const filterBlock = last.filterBytes + 4 * last.filterCount + 5;
    const handle = getVarintLength(offset) + getVarintLength(filterBlock);
    metaBytes = 3 + FILTER_NAME_BYTES + handle + 8;
    offset += filterBlock + BLOCK_TRAILER_BYTES;
  }
  offset += metaBytes + BLOCK_TRAILER_BYTES;
  // `FindShortSuccessor` leaves one digit, raised.
  if (last.pendingSize >= 0) addIndexEntry(last, 1 + TAG_BYTES);
  return (
    offset +
    last.indexBytes +
    4 * Math.max(1, last.indexEntries) +
    4 +
    BLOCK_TRAILER_BYTES +
    FOOTER_BYTES
  );
}

/** Bytes of one entry as data, which is also what a merge is charged for handling it. */
export function getEntryBytes(rules: LayoutRules, valueBytes: number): number {
  return rules.keyBytes + valueBytes + (rules.sizing === 'leveldb' ? TAG_BYTES : 0);
}

const LOG_BLOCK_BYTES = 32768;
const LOG_HEADER_BYTES = 7;
/** Sequence number and count, before a batch's first operation. */
const BATCH_HEADER_BYTES = 12;

/** Length of a log after one more write, a batch of its own (`Writer::AddRecord`). */
export function getLogBytesAfterWrite(
  before: number,
  rules: LayoutRules,
  type: EntryType,
  valueBytes: number,
): number {
  if (rules.sizing === 'logical') return before + rules.keyBytes + valueBytes;
  let left = BATCH_HEADER_BYTES + 1 + getVarintLength(rules.keyBytes) + rules.keyBytes;
  if (type === 'put') left += getVarintLength(valueBytes) + valueBytes;
  let length = before;
  do {
    const room = LOG_BLOCK_BYTES - (length % LOG_BLOCK_BYTES);
    // A header never straddles two blocks: the rest of the block is filled with zeros.
    if (room < LOG_HEADER_BYTES) length += room;
    const fragment = Math.min(
      left,
      LOG_BLOCK_BYTES - (length % LOG_BLOCK_BYTES) - LOG_HEADER_BYTES,
    );
    length += LOG_HEADER_BYTES + fragment;
    left -= fragment;
  } while (left > 0);
  return length;
}
