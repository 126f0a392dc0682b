import { createListConfig } from '../fast/loads.ts';
import { runFast } from '../fast/run.ts';
import { maxBytesForLevel } from '../tree/version.ts';
import { generateTruncatedLog } from '../workloads/truncated-log.ts';
import type { GrowthRound, GrowthTable, SpaceGrowthRun } from './engine.ts';

const ROUNDS = 40;
const RECORD_BYTES = 9000;
const KEY_BYTES = 16;

/**
 * Simulates forty rounds of `records` puts and their deletes, and records each round's file
 * changes.
 */
export function recordGrowth(records: number, writeBufferBytes: number): SpaceGrowthRun {
  const operations = generateTruncatedLog(ROUNDS, records, RECORD_BYTES);
  const defaults = createListConfig(operations, ROUNDS * records, KEY_BYTES);
  const { edits } = runFast({ ...defaults, options: { ...defaults.options, writeBufferBytes } }, 1);
  const rounds: GrowthRound[] = [];
  let files = new Map<number, GrowthTable>();
  let next = 0;
  for (let round = 1; round <= ROUNDS; round++) {
    // The last round includes all remaining background work.
    const end = round === ROUNDS ? Number.POSITIVE_INFINITY : 2 * round * records - 1;
    const before = files;
    const disk: number[] = [];
    files = new Map(files);
    for (; next < edits.length; next++) {
      const { counters, deleted, added } = edits[next]!;
      if (counters.puts + counters.deletes > end) break;
      for (const { number } of deleted) files.delete(number);
      for (const { level, file } of added) {
        const [from, to] = [file.smallest.user, file.largest.user];
        files.set(file.number, { number: file.number, level, from, to, bytes: file.bytes });
      }
      disk.push(sumBytes(files.values()));
    }
    rounds.push({
      removed: [...before.keys()].filter((number) => files.get(number) !== before.get(number)),
      added: [...files.values()].filter((file) => before.get(file.number) !== file),
      disk,
    });
  }
  const { options } = defaults;
  const limits = [0, 1, 2, 3].map((level) =>
    level === 0 ? options.level0Trigger : maxBytesForLevel(level, options),
  );
  return { records, recordBytes: RECORD_BYTES, writeBufferBytes, limits, rounds };
}

function sumBytes(files: Iterable<GrowthTable>): number {
  let sum = 0;
  for (const { bytes } of files) sum += bytes;
  return sum;
}
