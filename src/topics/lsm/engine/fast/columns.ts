import type { Columns, FastFile } from './types.ts';

/**
 * Packs a value's length and the entry type into one number: twice the length, plus one for a put.
 */
export function packValue(valueBytes: number, isPut: boolean): number {
  return valueBytes * 2 + (isPut ? 1 : 0);
}

/** Preallocated parallel arrays of entries; `values` holds results of `packValue`. */
export interface ColumnBuffer {
  keys: Uint32Array;
  seqs: Uint32Array;
  values: Uint32Array;
}

export function createColumnBuffer(size: number): ColumnBuffer {
  return {
    keys: new Uint32Array(size),
    seqs: new Uint32Array(size),
    values: new Uint32Array(size),
  };
}

/** Returns the buffer, or a larger copy if it has room for fewer than `size` entries. */
export function ensureCapacity(buffer: ColumnBuffer, size: number): ColumnBuffer {
  if (buffer.keys.length >= size) return buffer;
  const larger = createColumnBuffer(Math.max(size, 2 * buffer.keys.length));
  larger.keys.set(buffer.keys);
  larger.seqs.set(buffer.seqs);
  larger.values.set(buffer.values);
  return larger;
}

export function sliceColumns(columns: Columns, from: number, to: number): Columns {
  return {
    keys: columns.keys.slice(from, to),
    seqs: columns.seqs.slice(from, to),
    values: columns.values.slice(from, to),
  };
}

export function createFastFile(number: number, bytes: number, columns: Columns): FastFile {
  let [minSeq, maxSeq] = [Number.POSITIVE_INFINITY, 0];
  for (const seq of columns.seqs) {
    if (seq < minSeq) minSeq = seq;
    if (seq > maxSeq) maxSeq = seq;
  }
  return {
    number,
    bytes,
    smallest: getInternalKey(columns, 0),
    largest: getInternalKey(columns, columns.keys.length - 1),
    minSeq,
    maxSeq,
    columns,
  };
}

function getInternalKey({ keys, seqs, values }: Columns, at: number): FastFile['smallest'] {
  return { user: keys[at]!, seq: seqs[at]!, type: values[at]! % 2 === 1 ? 'put' : 'delete' };
}

/**
 * Sorts entries from write order into table order: key ascending, newest first. Key and age share
 * one double, 31 and 22 bits wide, so that a native sort suffices.
 */
export function sortColumns(unsorted: Columns, count: number): Columns {
  if (count > MAX_SORTED_ENTRIES)
    throw new RangeError(`a memtable of ${count} entries is too large`);
  const order = new Float64Array(count);
  for (let i = 0; i < count; i++)
    order[i] = unsorted.keys[i]! * MAX_SORTED_ENTRIES + (count - 1 - i);
  order.sort();
  const out = createColumnBuffer(count);
  for (let i = 0; i < count; i++) {
    const from = count - 1 - (order[i]! % MAX_SORTED_ENTRIES);
    out.keys[i] = unsorted.keys[from]!;
    out.seqs[i] = unsorted.seqs[from]!;
    out.values[i] = unsorted.values[from]!;
  }
  return out;
}

/** Keys must stay below 2^31 for this to fit a double exactly. */
const MAX_SORTED_ENTRIES = 2 ** 22;

/** Merges two sorted tables, keeping every version. */
export function mergePair(a: Columns, b: Columns): Columns {
  const [aCount, bCount] = [a.keys.length, b.keys.length];
  const out = createColumnBuffer(aCount + bCount);
  let i = 0;
  let j = 0;
  for (let to = 0; to < aCount + bCount; to++) {
    const takeA =
      j >= bCount ||
      (i < aCount &&
        (a.keys[i]! < b.keys[j]! || (a.keys[i]! === b.keys[j]! && a.seqs[i]! > b.seqs[j]!)));
    const from = takeA ? a : b;
    const at = takeA ? i++ : j++;
    out.keys[to] = from.keys[at]!;
    out.seqs[to] = from.seqs[at]!;
    out.values[to] = from.values[at]!;
  }
  return out;
}

/** Merges sorted tables pairwise, so that no entry is copied more than log n times. */
export function mergeAll(tables: readonly Columns[]): Columns {
  let round = tables;
  while (round.length > 1) {
    const next: Columns[] = [];
    for (let i = 0; i < round.length; i += 2) {
      const pair = round[i + 1];
      next.push(pair === undefined ? round[i]! : mergePair(round[i]!, pair));
    }
    round = next;
  }
  return round[0] ?? createColumnBuffer(0);
}

/** Concatenates sorted tables with disjoint, ascending key ranges. */
export function concatenate(tables: readonly Columns[]): Columns {
  if (tables.length === 1) return tables[0]!;
  const out = createColumnBuffer(tables.reduce((sum, { keys }) => sum + keys.length, 0));
  let at = 0;
  for (const { keys, seqs, values } of tables) {
    out.keys.set(keys, at);
    out.seqs.set(seqs, at);
    out.values.set(values, at);
    at += keys.length;
  }
  return out;
}

/** Packed value of the newest version of a key, or -1 if the table does not hold it. */
export function findNewest({ keys, values }: Columns, key: number): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return keys[low] === key ? values[low]! : -1;
}
