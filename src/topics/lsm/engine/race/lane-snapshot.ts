import { sum } from 'd3-array';
import type { StoreName } from '../others/stores.ts';
import type { Lane, LaneEdit, LaneFile, StallTotals } from './engine.ts';

/** State of one store at a point of a race. Points (`at`) are bytes written by the client. */
export interface LaneSnapshot {
  readonly store: StoreName;
  /** Current files, newest first; an output is as new as the newest of its inputs. */
  readonly files: readonly LaneFile[];
  /** Running compaction: input file numbers, their size, and the output so far; `null` if none. */
  readonly compaction: {
    readonly files: ReadonlySet<number>;
    readonly inputBytes: number;
    readonly outputBytes: number;
  } | null;
  /** Table bytes on disk, unfinished outputs included. */
  readonly diskBytes: number;
  /** Highest `diskBytes` so far, reached at `peakAt`. */
  readonly peak: number;
  readonly peakAt: number;
  /** Table bytes written by all completed edits. */
  readonly written: number;
  /** Output size of the largest compaction so far. */
  readonly largestCompactionBytes: number;
  /** Client bytes at the midpoint of the largest compaction. */
  readonly largestCompactionAt: number;
  readonly lostKeys: number;
  readonly stalls: StallTotals;
  /** The disk over time, as pairs of client bytes and bytes on disk. */
  readonly diskHistory: readonly (readonly [at: number, disk: number])[];
}

export function getLaneSnapshot({ store, edits }: Lane, at: number): LaneSnapshot {
  const files = new Map<number, LaneFile>();
  /** Client bytes when the newest record of a file had been written. */
  const ages = new Map<number, number>();
  const diskHistory: [number, number][] = [[0, 0]];
  let [disk, written, largestCompactionBytes, largestCompactionAt, lostKeys] = [0, 0, 0, 0, 0];
  let stalls: StallTotals = { all: 0, longest: 0 };
  const merges = edits.filter(({ begun }) => begun !== undefined);
  let merge = 0;
  for (const edit of edits) {
    if (edit.at > at) break;
    const nextCompaction = merges[merge];
    if (edit === nextCompaction) {
      diskHistory.push([edit.at, disk + edit.written]);
      merge += 1;
    }
    const inputs = edit.removed.map((number) => ages.get(number)!);
    const age = inputs.length > 0 ? Math.max(...inputs) : edit.at;
    for (const number of edit.removed) {
      disk -= files.get(number)!.bytes;
      files.delete(number);
    }
    for (const file of edit.added) {
      disk += file.bytes;
      files.set(file.number, file);
      ages.set(file.number, age);
    }
    written += edit.written;
    if (edit === nextCompaction && edit.written > largestCompactionBytes) {
      largestCompactionBytes = edit.written;
      largestCompactionAt = (edit.begun! + edit.at) / 2;
    }
    lostKeys = edit.lost ?? lostKeys;
    stalls = edit.waits ?? stalls;
    diskHistory.push([
      edit.at,
      disk + (edit === nextCompaction ? 0 : getPartialOutputBytes(nextCompaction, edit.at)),
    ]);
  }
  const nextCompaction = merges[merge];
  const writes = getPartialOutputBytes(nextCompaction, at);
  diskHistory.push([at, disk + writes]);
  const [peakAt, peak] = diskHistory.reduce((a, b) => (b[1] > a[1] ? b : a));
  const compaction =
    nextCompaction && nextCompaction.begun! < at
      ? summarizeCompaction(nextCompaction, files, writes)
      : null;
  return {
    store,
    files: [...files.values()].sort((a, b) => ages.get(b.number)! - ages.get(a.number)!),
    compaction,
    diskBytes: disk + writes,
    peak,
    peakAt,
    written,
    largestCompactionBytes,
    largestCompactionAt,
    lostKeys,
    stalls,
    diskHistory,
  };
}

/** Returns the output of a running compaction so far, interpolated linearly. */
function getPartialOutputBytes(merge: LaneEdit | undefined, at: number): number {
  if (merge?.begun === undefined || merge.begun >= at) return 0;
  return (merge.written * (at - merge.begun)) / (merge.at - merge.begun);
}

function summarizeCompaction(
  { removed }: LaneEdit,
  files: ReadonlyMap<number, LaneFile>,
  outputBytes: number,
): NonNullable<LaneSnapshot['compaction']> {
  const inputBytes = sum(removed, (number) => files.get(number)?.bytes ?? 0);
  return { files: new Set(removed), inputBytes, outputBytes };
}
