/** Our rules against RocksDB's own choices: those recorded, and new ones where it is installed. */
import { describe, expect, test } from 'vitest';
import type { Comparison } from '#core/comparison.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { pickFifo } from './fifo.ts';
import {
  DB_BENCH_SKIP_REASON,
  FIFO_FLAGS,
  hasDbBench,
  overwriteRocksDB,
  UNIVERSAL_FLAGS,
} from './testing/db-bench.ts';
import recorded from './testing/rocksdb.json' with { type: 'json' };
import {
  type FifoRun,
  type RecordedPick,
  recordFifoRun,
  recordPicks,
} from './testing/rocksdb-record.ts';
import type { SortedRun } from './types.ts';
import { pickUniversal, UNIVERSAL_OPTIONS, type UniversalOptions } from './universal.ts';

const isInstalled = hasDbBench();
if (!isInstalled)
  console.info('There is no db_bench here, so only recorded choices of RocksDB are asked.');

/**
 * Derives sequence numbers from the order of the runs, which is all that is recorded of their age.
 */
function toSortedRuns(pick: RecordedPick[0]): SortedRun[] {
  return pick.map(([number, bytes], i) => ({ number, bytes, minSeq: -i, maxSeq: -i }));
}

/** RocksDB's names for its rules. */
const RULES: Readonly<Record<string, string>> = {
  UniversalSizeAmplification: 'size amplification',
  UniversalSizeRatio: 'size ratio',
  UniversalSortedRunNum: 'number of runs',
};

/** The runs that are merged, and by which rule. */
const formatRocksPick = ([, taken, reason]: RecordedPick): string =>
  `${taken.join(', ')} by ${RULES[reason]}`;
function formatOurPick(
  [runs]: RecordedPick,
  options: UniversalOptions = UNIVERSAL_OPTIONS,
): string {
  const task = pickUniversal([toSortedRuns(runs)], options);
  return task ? `${task.inputs.map(({ number }) => number).join(', ')} by ${task.reason}` : 'none';
}

const universal = recorded.universal as unknown as readonly RecordedPick[];

describe('universal compaction takes the runs that RocksDB took', () => {
  test('in every merge on record, and each of its three rules had its turn', async () => {
    const answers = universal.map((pick) => {
      const [runs] = pick;
      const there = runs.map(([number, bytes]) => `${number} (${Math.round(bytes / 1e3)} KB)`);
      return [there.join(', '), formatRocksPick(pick), formatOurPick(pick)] as const;
    });
    const agreed = answers.filter(([, theirs, mine]) => theirs === mine).length;
    const comparison: Comparison = {
      referenceSystem: `RocksDB ${recorded.version}`,
      date: recorded.date,
      agreed,
      total: answers.length,
      answers: answers.slice(0, 60),
    };
    await expect(serializeComparison(comparison)).toMatchFileSnapshot(
      '../../compared/universal.json',
    );
    expect(agreed).toBe(answers.length);
    expect(new Set(universal.map(([, , reason]) => reason)).size).toBe(3);
  });

  test.each<[string, Partial<UniversalOptions>]>([
    ['five runs are waited for', { trigger: 5 }],
    ['a run may be half as large again', { sizeRatio: 50 }],
    ['twice as much may be dead', { maxSizeAmplificationPercent: 400 }],
  ])('and differs when %s', (_, change) => {
    const options = { ...UNIVERSAL_OPTIONS, ...change };
    const differ = universal.filter(
      (pick) => formatOurPick(pick, options) !== formatRocksPick(pick),
    );
    expect(differ.length).toBeGreaterThan(0);
  });

  test('in every merge of a new run', ({ skip }) => {
    skip(!isInstalled, DB_BENCH_SKIP_REASON);
    const pick = recordPicks(overwriteRocksDB(8_000, 40_000, UNIVERSAL_FLAGS));
    expect(pick.length).toBeGreaterThan(15);
    expect(pick.map((each) => formatOurPick(each))).toEqual(pick.map(formatRocksPick));
  }, 60_000);
});

describe('FIFO is left with the tables that RocksDB was left with', () => {
  const left = ({ written }: FifoRun) => {
    let runs: SortedRun[] = [];
    for (const table of written) {
      runs = [...toSortedRuns([table]), ...runs];
      const dropped = pickFifo([runs], 5 << 20)?.inputs ?? [];
      runs = runs.filter((run) => !dropped.includes(run));
    }
    return runs.map(({ number }) => number).reverse();
  };
  test('on record', () =>
    expect(left(recorded.fifo as unknown as FifoRun)).toEqual(recorded.fifo.kept));
  test('in a new run', ({ skip }) => {
    skip(!isInstalled, DB_BENCH_SKIP_REASON);
    const run = recordFifoRun(overwriteRocksDB(5_000, 40_000, FIFO_FLAGS));
    expect(run.written.length).toBeGreaterThan(run.kept.length);
    expect(left(run)).toEqual(run.kept);
  }, 60_000);
});
