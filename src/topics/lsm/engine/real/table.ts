import { inflateSync, unzlibSync } from 'fflate';
import { uncompress } from 'snappyjs';
import { ByteReader, decodeLatin1, readFixed } from './coding.ts';

/** One entry of a sorted table: a version of a key, or its delete. */
export interface TableEntry {
  /** User key as Latin-1, one character per byte. */
  readonly key: string;
  readonly seq: number;
  readonly isTombstone: boolean;
  /** Uncompressed size of key plus value. */
  readonly bytes: number;
}

/** At the end of each table (table/format.h, `kTableMagicNumber`), its lower half first. */
const MAGIC = [0x8b80fb57, 0xdb477524] as const;
const FOOTER_BYTES = 48;
/** Sequence number and type, behind every user key. */
const TAG_BYTES = 8;

/**
 * Yields the entries of a LevelDB SSTable in key order. Throws an `Error` worded for the reader if
 * the bytes are not such a table or the compression is unsupported.
 */
export function* readTableEntries(table: Uint8Array): Generator<TableEntry, void, void> {
  const footer = table.length - FOOTER_BYTES;
  const magic = [readFixed(table, table.length - 8, 4), readFixed(table, table.length - 4, 4)];
  if (footer < 0 || magic[0] !== MAGIC[0] || magic[1] !== MAGIC[1])
    throw new Error('it does not end as a table of LevelDB does');
  const reader = new ByteReader(table, footer);
  // Skips the metaindex handle.
  readBlockHandle(reader);
  for (const index of readBlockEntries(readBlock(table, readBlockHandle(reader)))) {
    const block = readBlock(table, readBlockHandle(new ByteReader(index.value)));
    for (const { key, value } of readBlockEntries(block)) {
      const tag = key.length - TAG_BYTES;
      yield {
        key: decodeLatin1(key.subarray(0, tag)),
        seq: readFixed(key, tag + 1, 7),
        isTombstone: key[tag] === 0,
        bytes: tag + value.length,
      };
    }
  }
}

interface BlockHandle {
  readonly offset: number;
  readonly size: number;
}

function readBlockHandle(reader: ByteReader): BlockHandle {
  const [offset, size] = [reader.readVarint(), reader.readVarint()];
  if (offset === null || size === null) throw new Error('a block’s place cannot be read');
  return { offset, size };
}

/** Returns a decompressed block. Mojang’s LevelDB uses zlib, with a header and without. */
function readBlock(table: Uint8Array, { offset, size }: BlockHandle): Uint8Array {
  const compressed = table.subarray(offset, offset + size);
  if (compressed.length < size) throw new Error('it ends within a block');
  const kind = table[offset + size];
  if (kind === 0) return compressed;
  if (kind === 1) return uncompress(compressed);
  if (kind === 2) return unzlibSync(compressed);
  if (kind === 4) return inflateSync(compressed);
  throw new Error(`its blocks are packed in a way that is not known here (${kind})`);
}

/** Decodes prefix-compressed entries (table/block.cc). */
function* readBlockEntries(block: Uint8Array): Generator<{ key: Uint8Array; value: Uint8Array }> {
  const restarts = readFixed(block, block.length - 4, 4);
  const end = block.length - 4 * (restarts + 1);
  const reader = new ByteReader(block);
  let previousKey = new Uint8Array();
  while (reader.position < end) {
    const [shared, unshared, length] = [
      reader.readVarint(),
      reader.readVarint(),
      reader.readVarint(),
    ];
    const rest = reader.readBytes(unshared ?? Number.POSITIVE_INFINITY);
    const value = reader.readBytes(length ?? Number.POSITIVE_INFINITY);
    if (shared === null || rest === null || value === null)
      throw new Error('an entry goes beyond its block');
    const key = new Uint8Array(shared + rest.length);
    key.set(previousKey.subarray(0, shared));
    key.set(rest, shared);
    previousKey = key;
    yield { key, value };
  }
}
