import { sum } from 'd3-array';
import { mayOverlap } from './picks.ts';
import type { Counters, SimState } from './types.ts';

/**
 * The amplifications, from the counters alone. Every ratio is `null` while its
 * denominator is zero, rather than a number that means nothing.
 */

/** Table bytes written for each byte the client wrote; the log is left out, as LevelDB's own report does. */
export function writeAmplification(counters: Counters): number | null {
  return ratio(tableBytesWritten(counters), counters.userBytes);
}

/** Write amplification including the bytes of the write-ahead log. */
export function writeAmplificationWithLog(counters: Counters): number | null {
  return ratio(tableBytesWritten(counters) + counters.walBytes, counters.userBytes);
}

/** Table bytes on disk for each byte of key and newest value. */
export function spaceAmplification(counters: Counters): number | null {
  return ratio(counters.tableBytes, counters.liveBytes);
}

/** Memtables and tables opened for each get. */
export function readAmplification(counters: Counters): number | null {
  return ratio(counters.filesTouched, counters.gets);
}

/** Number of sorted runs, which is the largest number of tables that one get may have to check. */
export function countSortedRuns({ version, config }: SimState): number {
  return sum(version.levels, ({ length }, level) =>
    mayOverlap(config, level) ? length : Math.min(1, length),
  );
}

/** Bytes in tables and memtables for each byte of live data; `null` while the memtables are lost. */
export function spaceAmplificationWithMemtables(state: SimState): number | null {
  const { counters, memtable, immutable, isCrashed } = state;
  const stored = counters.tableBytes + memtable.bytes + (immutable?.memtable.bytes ?? 0);
  return isCrashed ? null : ratio(stored, counters.liveBytes);
}

/** Bytes of flushes and compaction outputs. */
export function tableBytesWritten(counters: Counters): number {
  return counters.flushBytes + sum(counters.compactionWritten);
}

function ratio(part: number, whole: number): number | null {
  return whole === 0 ? null : part / whole;
}
