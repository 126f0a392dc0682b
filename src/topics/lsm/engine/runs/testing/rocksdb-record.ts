import { parseRocksPicks, parseRocksTables } from './rocksdb-log.ts';

/**
 * RocksDB pick as `rocksdb.json` stores it: candidate runs (newest first), input file numbers,
 * reason.
 */
export type RecordedPick = readonly [
  runs: readonly (readonly [number: number, bytes: number])[],
  taken: readonly number[],
  reason: string,
];

export function recordPicks(log: string): RecordedPick[] {
  return parseRocksPicks(log).map(({ runs, inputNumbers, reason }) => [
    runs.map(({ number, bytes }) => [number, bytes] as const),
    inputNumbers,
    reason,
  ]);
}

/** Tables that a FIFO store wrote, in order, and the file numbers that remained at the end. */
export interface FifoRun {
  readonly written: readonly (readonly [number: number, bytes: number])[];
  readonly kept: readonly number[];
}

export function recordFifoRun(log: string): FifoRun {
  const { written, deleted } = parseRocksTables(log);
  return {
    written: written.map(({ number, bytes }) => [number, bytes] as const),
    kept: written.map(({ number }) => number).filter((number) => !deleted.has(number)),
  };
}
