import { drawInt, type RandomState, seedRandom } from '#core/random.ts';
import type { TreeOptions } from '../../tree/options.ts';
import { LEVELDB_OPTIONS } from '../../tree/options.ts';
import { pickCompaction } from '../../tree/picker.ts';
import { pickFlushLevel } from '../../tree/placement.ts';
import type { CompactPointers, InternalKey, Version } from '../../tree/types.ts';
import { NUM_LEVELS } from '../../tree/types.ts';
import { applyChanges, createEmptyVersion, getKeyRange, sumFileBytes } from '../../tree/version.ts';
import { BYTEWISE_COMPARATOR } from '../key-order.ts';
import { BLOCK_BYTES, computeMaskedChecksum, FRAGMENT_TYPE, HEADER_BYTES } from '../log-format.ts';
import { type RealFile, TAG, type VersionEdit } from '../version-edit.ts';
import { ByteWriter, encodeLatin1 } from './byte-writer.ts';

/** Encodes one edit, fields in LevelDB's order (db/version_edit.cc, `VersionEdit::EncodeTo`). */
export function encodeVersionEdit(edit: VersionEdit): Uint8Array {
  const out = new ByteWriter();
  if (edit.comparator !== undefined) {
    out.writeVarint(TAG.comparator);
    out.writeLengthPrefixed(encodeLatin1(edit.comparator));
  }
  writeNumber(out, TAG.logNumber, edit.logNumber);
  writeNumber(out, TAG.previousLogNumber, edit.previousLogNumber);
  writeNumber(out, TAG.nextFile, edit.nextFile);
  writeNumber(out, TAG.lastSequence, edit.lastSequence);
  for (const { level, key } of edit.pointers) {
    out.writeVarint(TAG.compactPointer);
    out.writeVarint(level);
    out.writeLengthPrefixed(encodeKey(key));
  }
  for (const { level, number } of edit.deleted) {
    out.writeVarint(TAG.deletedFile);
    out.writeVarint(level);
    out.writeVarint(number);
  }
  for (const { level, file } of edit.added) {
    out.writeVarint(TAG.newFile);
    out.writeVarint(level);
    out.writeVarint(file.number);
    out.writeVarint(file.bytes);
    out.writeLengthPrefixed(encodeKey(file.smallest));
    out.writeLengthPrefixed(encodeKey(file.largest));
  }
  return out.finish();
}

function writeNumber(out: ByteWriter, tag: number, value: number | undefined): void {
  if (value === undefined) return;
  out.writeVarint(tag);
  out.writeVarint(value);
}

function encodeKey(key: InternalKey<string>): Uint8Array {
  const out = new ByteWriter();
  out.writeBytes(encodeLatin1(key.user));
  out.writeByte(key.type === 'put' ? 1 : 0);
  out.writeFixed(key.seq, 7);
  return out.finish();
}

/** Lays records out in blocks, cut where they do not fit (db/log_writer.cc). */
export class LogWriter {
  private readonly out = new ByteWriter();

  get size(): number {
    return this.out.size;
  }

  append(payload: Uint8Array): void {
    let from = 0;
    do {
      let left = BLOCK_BYTES - (this.out.size % BLOCK_BYTES);
      if (left < HEADER_BYTES) {
        this.out.writeBytes(new Uint8Array(left));
        left = BLOCK_BYTES;
      }
      const to = Math.min(payload.length, from + left - HEADER_BYTES);
      this.fragment(fragmentType(from === 0, to === payload.length), payload.subarray(from, to));
      from = to;
    } while (from < payload.length);
  }

  finish(): Uint8Array {
    return this.out.finish();
  }

  private fragment(type: number, piece: Uint8Array): void {
    const covered = new Uint8Array(piece.length + 1);
    covered[0] = type;
    covered.set(piece, 1);
    this.out.writeFixed(computeMaskedChecksum(covered), 4);
    this.out.writeFixed(piece.length, 2);
    this.out.writeBytes(covered);
  }
}

function fragmentType(first: boolean, last: boolean): number {
  if (first) return last ? FRAGMENT_TYPE.full : FRAGMENT_TYPE.first;
  return last ? FRAGMENT_TYPE.last : FRAGMENT_TYPE.middle;
}

export function encodeManifest(edits: Iterable<VersionEdit>): Uint8Array {
  const writer = new LogWriter();
  for (const edit of edits) writer.append(encodeVersionEdit(edit));
  return writer.finish();
}

/** The first edit of a new store's MANIFEST: a snapshot of nothing. */
export function createInitialEdit(): VersionEdit {
  return { comparator: BYTEWISE_COMPARATOR, pointers: [], deleted: [], added: [] };
}

interface SyntheticStore {
  random: RandomState;
  version: Version<RealFile>;
  pointers: CompactPointers<string>;
  nextFile: number;
  seq: number;
}

/** Keys drawn from this many: enough for a tree of four levels at the default sizes. */
const KEYS = 1_000_000_000;

/**
 * The edits of an imaginary store that follows LevelDB's rules, without end:
 * flushes of random ranges, and the compactions that our picker then asks for.
 * Made for measuring: a merge here spreads its outputs evenly and drops a tenth.
 */
export function* generateEdits(
  seed: number,
  options: TreeOptions = LEVELDB_OPTIONS,
): Generator<VersionEdit, never, void> {
  const store: SyntheticStore = {
    random: seedRandom(seed),
    version: createEmptyVersion(),
    pointers: Array.from({ length: NUM_LEVELS }, () => null),
    nextFile: 3,
    seq: 0,
  };
  yield createInitialEdit();
  yield { logNumber: 0, nextFile: store.nextFile, pointers: [], deleted: [], added: [] };
  for (;;) {
    const edit = createCompactionEdit(store, options) ?? createFlushEdit(store, options);
    store.version = applyChanges(store.version, edit);
    yield { ...edit, logNumber: 0, nextFile: store.nextFile, lastSequence: store.seq };
  }
}

/** A MANIFEST of at least this many bytes, grown from a seed. */
export function generateManifest(bytes: number, seed: number, options?: TreeOptions): Uint8Array {
  const writer = new LogWriter();
  for (const edit of generateEdits(seed, options)) {
    writer.append(encodeVersionEdit(edit));
    if (writer.size >= bytes) break;
  }
  return writer.finish();
}

function draw(store: SyntheticStore, low: number, high: number): number {
  const [value, random] = drawInt(store.random, low, high);
  store.random = random;
  return value;
}

function formatKey(value: number): string {
  return `key${String(value).padStart(9, '0')}`;
}

function createFlushEdit(store: SyntheticStore, options: TreeOptions): VersionEdit {
  const from = draw(store, 0, KEYS / 2);
  const to = draw(store, from, KEYS - 1);
  store.seq += 1000;
  const file: RealFile = {
    number: store.nextFile++,
    bytes: Math.ceil(options.writeBufferBytes * 0.9),
    smallest: { user: formatKey(from), seq: store.seq - 999, type: 'put' },
    largest: { user: formatKey(to), seq: store.seq, type: 'put' },
  };
  const level = pickFlushLevel(store.version, file.smallest.user, file.largest.user, options);
  return { pointers: [], deleted: [], added: [{ level, file }] };
}

function createCompactionEdit(store: SyntheticStore, options: TreeOptions): VersionEdit | null {
  const decision = pickCompaction(store.version, store.pointers, options);
  if (decision === null) return null;
  const { level, inputs, trivialMove } = decision;
  store.pointers = decision.pointers as CompactPointers<string>;
  const deleted = inputs.flatMap((files, below) =>
    files.map(({ number }) => ({ level: level + below, number })),
  );
  const outputs = trivialMove ? [inputs[0][0]!] : createOutputs(store, inputs.flat(), options);
  return {
    pointers: [{ level, key: store.pointers[level]! }],
    deleted,
    added: outputs.map((file) => ({ level: level + 1, file })),
  };
}

function createOutputs(
  store: SyntheticStore,
  inputs: readonly RealFile[],
  options: TreeOptions,
): RealFile[] {
  const bytes = Math.ceil(sumFileBytes(inputs) * 0.9);
  // A table passes its target by the block that reached it, and by its index.
  const full = options.maxFileBytes + 10_000;
  const count = Math.ceil(bytes / full);
  const { smallest, largest } = getKeyRange(inputs);
  const from = keyNumber(smallest as InternalKey<string>);
  const width = (keyNumber(largest as InternalKey<string>) - from) / count;
  return Array.from({ length: count }, (_, i) => ({
    number: store.nextFile++,
    bytes: i < count - 1 ? full : bytes - full * (count - 1),
    smallest: outputKey(from + i * width + (i === 0 ? 0 : 1), store.seq),
    largest: outputKey(from + (i + 1) * width, store.seq),
  }));
}

function outputKey(value: number, seq: number): InternalKey<string> {
  return { user: formatKey(Math.floor(value)), seq, type: 'put' };
}

function keyNumber(key: InternalKey<string>): number {
  return Number(key.user.slice(3));
}
