import type { StoreImplementation } from '../tree/options.ts';
import { BYTEWISE_COMPARATOR } from './key-order.ts';
import type { ReadError } from './log-format.ts';
import { BLOCK_BYTES, HEADER_BYTES, readRecords } from './log-format.ts';
import type { VersionEdit } from './version-edit.ts';
import { decodeVersionEdit } from './version-edit.ts';

/**
 * A MANIFEST whose records have all been checked but not kept: an edit is
 * decoded again when it is looked at, so a large one costs its bytes and eight
 * more for each edit. Plain data, fit for sending to and from a worker.
 */
export interface Manifest {
  readonly file: string;
  readonly bytes: Uint8Array;
  /** Number of valid edits. */
  readonly count: number;
  /** Offset of each record's first header. */
  readonly recordOffsets: Uint32Array;
  /** Error that ended the scan early; `null` if the whole file was read. */
  readonly problem: ReadError | null;
  /** Comparator name from the first edit. */
  readonly comparator: string;
  readonly implementation: StoreImplementation;
}

/** LevelDB names the previous log wherever it names a log; goleveldb has no such field. */
function detectImplementation({
  hasRocksDbField,
  logNumber = 0,
  previousLogNumber,
}: VersionEdit): StoreImplementation {
  if (hasRocksDbField) return 'RocksDB';
  return logNumber > 0 && previousLogNumber === undefined ? 'goleveldb' : 'LevelDB';
}

export interface ScanProgress {
  readonly bytesDone: number;
  readonly bytesTotal: number;
  readonly edits: number;
}

/** Reports after this many bytes: often enough to draw, and to be cancelled. */
const PROGRESS_INTERVAL_BYTES = 8 * BLOCK_BYTES;

/** Checks a MANIFEST record by record, yielding progress. Never throws on its bytes. */
export function* scanManifest(
  file: string,
  bytes: Uint8Array,
): Generator<ScanProgress, Manifest, void> {
  const starts: number[] = [];
  const records = readRecords(file, bytes);
  let reported = 0;
  let problem: ReadError | null = null;
  let comparator: string | undefined;
  let implementation: StoreImplementation = 'LevelDB';
  for (;;) {
    const next = records.next();
    if (next.done) {
      problem = next.value;
      break;
    }
    const { start, end, payload } = next.value;
    const decoded = decodeVersionEdit(payload, comparator);
    if ('reason' in decoded) {
      problem = { file, offset: getFieldOffset(start, decoded.at), reason: decoded.reason };
      break;
    }
    starts.push(start);
    comparator ??= decoded.edit.comparator;
    if (implementation === 'LevelDB' || decoded.edit.hasRocksDbField)
      implementation = detectImplementation(decoded.edit);
    if (end - reported < PROGRESS_INTERVAL_BYTES) continue;
    reported = end;
    yield { bytesDone: end, bytesTotal: bytes.length, edits: starts.length };
  }
  return {
    file,
    bytes,
    count: starts.length,
    recordOffsets: Uint32Array.from(starts),
    problem: explainProblem(file, bytes, starts.length, problem),
    comparator: comparator ?? BYTEWISE_COMPARATOR,
    implementation,
  };
}

/** Decodes one edit. Throws `RangeError` if there is no such edit. */
export function decodeEditAt(manifest: Manifest, index: number): VersionEdit {
  const start = manifest.recordOffsets[index];
  if (start === undefined)
    throw new RangeError(`${manifest.file} has ${manifest.count} edits, so none numbered ${index}`);
  const record = readRecords(manifest.file, manifest.bytes, start).next();
  const decoded = record.done ? null : decodeVersionEdit(record.value.payload, manifest.comparator);
  if (decoded === null || 'reason' in decoded)
    throw new RangeError(`edit ${index} of ${manifest.file} changed after it was checked`);
  return decoded.edit;
}

/** A file that is wrong from its first byte is more likely another kind of file than a damaged one. */
function explainProblem(
  file: string,
  bytes: Uint8Array,
  edits: number,
  problem: ReadError | null,
): ReadError | null {
  if (bytes.length === 0) return { file, offset: 0, reason: 'the file is empty' };
  if (edits === 0 && problem === null) return { file, offset: 0, reason: 'it holds zeros alone' };
  if (problem === null || problem.offset > 0) return problem;
  return {
    ...problem,
    reason: `this is no LevelDB MANIFEST, or its start is lost: ${problem.reason}`,
  };
}

/** Converts an offset in a record's payload to a file offset, counting fragment headers. */
function getFieldOffset(start: number, at: number): number {
  let header = start;
  let left = at;
  for (;;) {
    const data = header + HEADER_BYTES;
    const blockEnd = header - (header % BLOCK_BYTES) + BLOCK_BYTES;
    if (left < blockEnd - data) return data + left;
    left -= blockEnd - data;
    header = blockEnd;
  }
}
