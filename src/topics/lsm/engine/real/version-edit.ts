import { compareUserKeys } from '../tree/keys.ts';
import type { EntryType, FileMeta, InternalKey } from '../tree/types.ts';
import { NUM_LEVELS } from '../tree/types.ts';
import { ByteReader, decodeLatin1, readFixed } from './coding.ts';
import { BYTEWISE_COMPARATOR, getKeyOrder, type KeyOrder } from './key-order.ts';

/**
 * Field tags on disk (db/version_edit.cc). Tag 8 is retired. Those from 10 up are RocksDB's
 * (db/version_edit.h there).
 */
export const TAG = {
  comparator: 1,
  logNumber: 2,
  nextFile: 3,
  lastSequence: 4,
  compactPointer: 5,
  deletedFile: 6,
  newFile: 7,
  previousLogNumber: 9,
  oldestLog: 10,
  newFile2: 100,
  newFile3: 102,
  newFile4: 103,
  family: 200,
  newFamily: 201,
  dropFamily: 202,
  lastFamily: 203,
  atomicGroup: 300,
  newBlobs: 400,
  deadBlobs: 401,
} as const;
/** Bit of RocksDB tags that a decoder may skip. */
const SAFE_IGNORE_MASK = 1 << 13;

/** Table metadata from a real MANIFEST, with string keys. */
export type RealFile = FileMeta<string>;

/** One record of a MANIFEST: how the tree changed. */
export interface VersionEdit {
  readonly comparator?: string;
  readonly logNumber?: number;
  readonly previousLogNumber?: number;
  readonly nextFile?: number;
  readonly lastSequence?: number;
  readonly pointers: readonly { readonly level: number; readonly key: InternalKey<string> }[];
  readonly deleted: readonly { readonly level: number; readonly number: number }[];
  readonly added: readonly { readonly level: number; readonly file: RealFile }[];
  /** RocksDB only: ID of the column family; absent for the default one. */
  readonly columnFamily?: number;
  /** Set if the edit has a field that only RocksDB writes. */
  readonly hasRocksDbField?: true;
}

/** Mutable edit during decoding. */
type EditDraft = {
  -readonly [Field in keyof VersionEdit]: VersionEdit[Field] extends readonly (infer Item)[]
    ? Item[]
    : VersionEdit[Field];
};

export type DecodedEdit =
  | { readonly edit: VersionEdit }
  /** `at` is the offset within the payload of the field at fault. */
  | { readonly reason: string; readonly at: number };

interface DecodeContext {
  readonly reader: ByteReader;
  readonly edit: EditDraft;
  order: KeyOrder;
}

/**
 * Decodes one record (db/version_edit.cc, `VersionEdit::DecodeFrom`), of LevelDB or RocksDB. The
 * first one of a MANIFEST names the `comparator` that all others need. Never throws.
 */
export function decodeVersionEdit(
  payload: Uint8Array,
  comparator = BYTEWISE_COMPARATOR,
): DecodedEdit {
  const reader = new ByteReader(payload);
  const edit: EditDraft = { pointers: [], deleted: [], added: [] };
  const context = { reader, edit, order: getKeyOrder(comparator) };
  while (!reader.isAtEnd) {
    const at = reader.position;
    const reason = readField(context);
    if (reason !== null) return { reason, at };
  }
  return { edit };
}

/** Reads one field into the edit. Returns an error message, or `null` on success. */
function readField(context: DecodeContext): string | null {
  const tag = context.reader.readVarint();
  if (tag === null) return 'a field tag is cut short';
  if (tag >= TAG.oldestLog) context.edit.hasRocksDbField = true;
  const read = FIELD_READERS[tag];
  if (read) return read(context);
  if ((tag & SAFE_IGNORE_MASK) === 0) return `unknown tag ${tag}`;
  return context.reader.readLengthPrefixed() === null
    ? `what follows tag ${tag} is cut short`
    : null;
}

type FieldReader = (context: DecodeContext) => string | null;

/** Creates a reader of one varint, which is stored in `field` or else discarded. */
function createNumberReader(
  name: string,
  field?: 'logNumber' | 'previousLogNumber' | 'nextFile' | 'lastSequence' | 'columnFamily',
): FieldReader {
  return ({ reader, edit }) => {
    const value = reader.readVarint();
    if (value === null) return `the ${name} is cut short`;
    if (field) edit[field] = value;
    return null;
  };
}

const FIELD_READERS: Readonly<Record<number, FieldReader>> = {
  [TAG.comparator]: readComparator,
  [TAG.logNumber]: createNumberReader('log number', 'logNumber'),
  [TAG.nextFile]: createNumberReader('next file number', 'nextFile'),
  [TAG.lastSequence]: createNumberReader('last sequence number', 'lastSequence'),
  [TAG.compactPointer]: readPointer,
  [TAG.deletedFile]: readDeletedFile,
  [TAG.newFile]: (context) => readNewFile(context, 0),
  [TAG.previousLogNumber]: createNumberReader('previous log number', 'previousLogNumber'),
  [TAG.oldestLog]: createNumberReader('number of the oldest log'),
  [TAG.newFile2]: (context) => readNewFile(context, 2),
  [TAG.newFile3]: (context) => readNewFile(context, 2, 1),
  [TAG.newFile4]: (context) => readNewFile(context, 2) ?? skipFields(context.reader, 1),
  [TAG.family]: createNumberReader('column family', 'columnFamily'),
  [TAG.newFamily]: ({ reader }) =>
    reader.readLengthPrefixed() ? null : 'the name of a family is cut short',
  [TAG.dropFamily]: () => null,
  [TAG.lastFamily]: createNumberReader('last column family'),
  [TAG.atomicGroup]: createNumberReader('rest of an atomic group'),
  [TAG.newBlobs]: ({ reader }) =>
    skipNumbers(reader, 3) && reader.readLengthPrefixed() && reader.readLengthPrefixed()
      ? skipFields(reader, 0)
      : 'a blob file is cut short',
  [TAG.deadBlobs]: ({ reader }) =>
    skipNumbers(reader, 3) ? skipFields(reader, 0) : 'the garbage of a blob file is cut short',
};

const skipNumbers = (reader: ByteReader, count: number): boolean =>
  Array.from({ length: count }, () => reader.readVarint()).every((value) => value !== null);

/** Skips RocksDB's custom fields of a file (tag and bytes each), up to the terminating tag. */
function skipFields(reader: ByteReader, last: number): string | null {
  for (;;) {
    const tag = reader.readVarint();
    if (tag === last) return null;
    if (tag === null || reader.readLengthPrefixed() === null)
      return 'what else is said of a file is cut short';
  }
}

function readComparator(context: DecodeContext): string | null {
  const name = context.reader.readLengthPrefixed();
  if (name === null) return 'the comparator name is cut short';
  context.edit.comparator = decodeLatin1(name.subarray(0, 128));
  context.order = getKeyOrder(context.edit.comparator);
  return null;
}

function readPointer({ reader, edit, order }: DecodeContext): string | null {
  const level = readLevel(reader);
  if (typeof level === 'string') return level;
  const key = readKey(reader, order);
  if (typeof key === 'string') return `the compaction pointer of level ${level}: ${key}`;
  edit.pointers.push({ level, key });
  return null;
}

function readDeletedFile({ reader, edit }: DecodeContext): string | null {
  const level = readLevel(reader);
  if (typeof level === 'string') return level;
  const number = reader.readVarint();
  if (number === null) return 'the number of a deleted file is cut short';
  edit.deleted.push({ level, number });
  return null;
}

/** RocksDB adds `paths` numbers before the size, and `sequences` after the keys. */
function readNewFile(
  { reader, edit, order }: DecodeContext,
  sequences: number,
  paths = 0,
): string | null {
  const level = readLevel(reader);
  if (typeof level === 'string') return level;
  const number = reader.readVarint();
  const hasPaths = skipNumbers(reader, paths);
  const bytes = reader.readVarint();
  if (number === null || !hasPaths || bytes === null) return 'a new file is cut short';
  const smallest = readKey(reader, order);
  if (typeof smallest === 'string') return `the smallest key of file ${number}: ${smallest}`;
  const largest = readKey(reader, order);
  if (typeof largest === 'string') return `the largest key of file ${number}: ${largest}`;
  // Every rule of the tree assumes this; LevelDB itself trusts the checksum.
  if (order.isSupported && compareUserKeys(smallest.user, largest.user) > 0)
    return `file ${number} ends before it begins`;
  if (!skipNumbers(reader, sequences))
    return `the sequence numbers of file ${number} are cut short`;
  edit.added.push({ level, file: { number, bytes, smallest, largest } });
  return null;
}

function readLevel(reader: ByteReader): number | string {
  const level = reader.readVarint();
  if (level === null) return 'a level is cut short';
  return level < NUM_LEVELS ? level : `there is no level ${level}`;
}

/** A user key, then type and sequence number in eight bytes (db/dbformat.h, `InternalKey`). */
function readKey(reader: ByteReader, order: KeyOrder): InternalKey<string> | string {
  const bytes = reader.readLengthPrefixed();
  if (bytes === null) return 'the key is cut short';
  const trailer = bytes.length - 8;
  if (trailer < 0) return 'the key has no room for a sequence number';
  const type = toEntryType(bytes[trailer]!);
  if (type === null) return `entry type ${bytes[trailer]} is unknown`;
  const seq = readFixed(bytes, trailer + 1, 7);
  return { user: order.toSortKey(bytes.subarray(0, trailer)), seq, type };
}

/** RocksDB has several kinds of both (db/dbformat.h, `ValueType`). */
const DELETE_TYPES = [0, 7, 15, 20];
const PUT_TYPES = [1, 2, 17, 22, 24];

function toEntryType(byte: number): EntryType | null {
  if (PUT_TYPES.includes(byte)) return 'put';
  return DELETE_TYPES.includes(byte) ? 'delete' : null;
}
