import { ByteReader, decodeLatin1, readFixed } from './coding.ts';

/** Name of the default comparator of LevelDB and RocksDB. */
export const BYTEWISE_COMPARATOR = 'leveldb.BytewiseComparator';

/** Comparator, expressed as a mapping from keys to strings that sort the same under `<`. */
export interface KeyOrder {
  /** Whether the comparator is implemented; if not, the order is bytewise. */
  readonly isSupported: boolean;
  toSortKey(key: Uint8Array): string;
}

const ORDERS: Readonly<Record<string, KeyOrder['toSortKey']>> = {
  [BYTEWISE_COMPARATOR]: decodeLatin1,
  // A key sorts after all keys of which it is a prefix.
  'rocksdb.ReverseBytewiseComparator': (key) => `${decodeLatin1(key.map((byte) => 255 - byte))}Ā`,
  idb_cmp1: toIndexedDbSortKey,
};

export function getKeyOrder(comparator: string): KeyOrder {
  const sortable = ORDERS[comparator];
  return { isSupported: sortable !== undefined, toSortKey: sortable ?? decodeLatin1 };
}

/**
 * The order of IndexedDB in Chromium (content/browser/indexed_db, `Compare`): database, object
 * store and index by number, then by the key. Metadata follow byte by byte, which is their order
 * but for long numbers in them.
 */
function toIndexedDbSortKey(key: Uint8Array): string {
  const widths = key[0] ?? 0;
  const [database, store, index] = [(widths >> 5) + 1, ((widths >> 2) & 7) + 1, (widths & 3) + 1];
  const ids = [
    readFixed(key, 1, database),
    readFixed(key, 1 + database, store),
    readFixed(key, 1 + database + store, index),
  ];
  const rest = key.subarray(1 + database + store + index);
  const prefix = ids.map((id) => encodeUint64(BigInt(id))).join('');
  if (ids[0] === 0 || ids[1] === 0) return prefix + decodeLatin1(rest);
  return prefix + (readIndexedDbKey(new ByteReader(rest)) ?? decodeLatin1(rest));
}

/** Sixteen bits to a character, the highest first. */
const encodeUint64 = (bits: bigint): string =>
  String.fromCharCode(
    Number(bits >> 48n),
    Number((bits >> 32n) & 0xffffn),
    Number((bits >> 16n) & 0xffffn),
    Number(bits & 0xffffn),
  );

/** Markers before each element and at the end, so that a prefix sorts first. */
const [MORE, END] = ['\x01', '\x00'];

/**
 * One encoded key (`CompareEncodedIDBKeys`): numbers, dates, texts, binaries and arrays, in this
 * order. `null` if there is none.
 */
function readIndexedDbKey(reader: ByteReader): string | null {
  const type = reader.readVarint();
  const rank = type === null ? -1 : [8, 4, 3, 2, 6, 1, 5][type];
  if (rank === undefined || rank < 0) return null;
  const head = String.fromCharCode(rank);
  if (type === 2 || type === 3) {
    const bytes = reader.readBytes(8);
    return bytes && head + encodeDouble(bytes);
  }
  if (type !== 1 && type !== 4 && type !== 6) return head;
  const count = reader.readVarint();
  if (count === null) return null;
  if (type === 4) {
    const parts = Array.from({ length: Math.min(count, 1000) }, () => readIndexedDbKey(reader));
    return parts.includes(null) ? null : head + parts.map((part) => MORE + part).join('') + END;
  }
  const bytes = reader.readBytes(type === 1 ? 2 * count : count);
  return bytes && head + [...decodeLatin1(bytes)].map((letter) => MORE + letter).join('') + END;
}

/** Encodes a double so that string order is numeric order; negative values are inverted. */
function encodeDouble(bytes: Uint8Array): string {
  const bits = new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0, true);
  const negative = bits >> 63n === 1n;
  return encodeUint64(negative ? BigInt.asUintN(64, ~bits) : bits | (1n << 63n));
}
