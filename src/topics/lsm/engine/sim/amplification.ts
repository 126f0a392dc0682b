import { sum } from 'd3-array';
import type { Counters } from './types.ts';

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

/** Bytes of flushes and compaction outputs. */
export function tableBytesWritten(counters: Counters): number {
  return counters.flushBytes + sum(counters.compactionWritten);
}

function ratio(part: number, whole: number): number | null {
  return whole === 0 ? null : part / whole;
}
