export interface Write {
  /** Position on the disk, in bytes. */
  readonly offset: number;
  readonly data: Buffer;
}

export type LogEntry = Write | 'flush' | { readonly mark: string };

/** Disk that a power cut can leave. */
export interface Cut {
  readonly writes: readonly Write[];
  /** Indices in the log of the first and the last entry after which this disk is possible. */
  readonly first: number;
  readonly last: number;
}

const SECTOR_BYTES = 512;
const FLUSH_FLAG = 1n;
/** Largest number of writes between two flushes of which every subset is tried. */
const MAX_EXHAUSTIVE_WRITES = 4;

/** Parses a log in the format of dm-log-writes. A write at `markOffset` is a mark. */
export function parseLog(log: Buffer, markOffset: number): readonly LogEntry[] {
  const entries: LogEntry[] = [];
  for (let position = SECTOR_BYTES; position < log.length;) {
    const offset = Number(log.readBigUInt64LE(position)) * SECTOR_BYTES;
    const length = Number(log.readBigUInt64LE(position + 8)) * SECTOR_BYTES;
    const isFlush = (log.readBigUInt64LE(position + 16) & FLUSH_FLAG) !== 0n;
    const data = log.subarray(position + SECTOR_BYTES, position + SECTOR_BYTES + length);
    position += SECTOR_BYTES + length;
    if (isFlush) entries.push('flush');
    else if (offset === markOffset) entries.push({ mark: data.toString().split('\0')[0]! });
    else entries.push({ offset, data });
  }
  return entries;
}

const isWrite = (entry: LogEntry): entry is Write => entry !== 'flush' && 'data' in entry;
const getMark = (entry: LogEntry): string | undefined =>
  entry !== 'flush' && 'mark' in entry ? entry.mark : undefined;

/** Returns the last mark at or before an entry. */
export const findMark = (log: readonly LogEntry[], index: number): string =>
  log
    .slice(0, index + 1)
    .map(getMark)
    .findLast(Boolean)!;

/** Lists all subsets of a few items. Of more: each prefix, each item alone, and all but each. */
function listSubsets(items: readonly number[]): readonly (readonly number[])[] {
  if (items.length <= MAX_EXHAUSTIVE_WRITES)
    return Array.from({ length: 2 ** items.length }, (_, bits) =>
      items.filter((_, i) => bits & (1 << i)),
    );
  const sample = items.flatMap((item, i) => [items.slice(0, i), [item], items.toSpliced(i, 1)]);
  return [...new Map([...sample, items].map((subset) => [subset.join(), subset])).values()];
}

/**
 * Lists the disks from the mark `begin` on: all writes before a flush, and a subset of those before
 * the next. No write is torn.
 */
export function listCuts(log: readonly LogEntry[]): readonly Cut[] {
  const begin = log.findIndex((entry) => getMark(entry) === 'begin');
  const flushes = log.flatMap((entry, i) => (entry === 'flush' && i > begin ? [i] : []));
  const starts = [begin, ...flushes];
  let first = begin;
  return starts.flatMap((start, epoch) => {
    const end = starts[epoch + 1] ?? log.length;
    const durable = log.slice(0, start).filter(isWrite);
    const pending = [...log.keys()].slice(start, end).filter((i) => isWrite(log[i]!));
    // The complete set outlasts the flush, as the next interval's empty subset.
    const subsets = listSubsets(pending).filter(
      ({ length }) => length < pending.length || end === log.length,
    );
    const cuts = subsets.map((subset) => ({
      writes: [...durable, ...subset.map((i) => log[i] as Write)],
      first: subset.at(-1) ?? first,
      last: end - 1,
    }));
    first = pending.at(-1) ?? first;
    return cuts;
  });
}
