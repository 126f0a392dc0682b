import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { cleanText } from '#paste/text.ts';
import { reading } from '../../paste/grammar.ts';
import { DB_BENCH_SKIP_REASON, hasDbBench, overwriteRocksDB } from '../runs/testing/db-bench.ts';
import { countStallsByCause, stallEngine } from './engine.ts';
import type { StallTimeline } from './timeline.ts';

const parseTimeline = (text: string): StallTimeline =>
  runToEnd(reading.read(cleanText(text))).visualization!.config as StallTimeline;

const sample = readFileSync('public/samples/leveldb/LOG', 'utf8');

test('the sample has one memtable stall per “waiting” line', async () => {
  const timeline = parseTimeline(sample);
  expect(timeline.waits).toHaveLength(sample.match(/memtable full; waiting/g)!.length);
  expect(timeline.flushes).toHaveLength(
    sample.match(/bytes OK/g)!.length - sample.match(/Moved/g)!.length,
  );
  expect(countStallsByCause(timeline)).toEqual([['memtable', 77]]);
  for (const { from, to } of timeline.waits) {
    expect(to).toBeGreaterThanOrEqual(from);
    // Each stall ends with a flush.
    expect(timeline.flushes.some((flush) => flush.to === to)).toBe(true);
  }
  await expect(`${JSON.stringify(timeline)}\n`).toMatchFileSnapshot('../../compared/waits.json');
});

describe('stall causes are distinguished', () => {
  const rocks = (message: string) =>
    parseTimeline(`2026/12/20-08:17:05.190765 1 RocksDB version: 7.8.3
2026/12/20-08:17:06.000000 1 EVENT_LOG_v1 {"time_micros": 1797754626000000, "job": 3, "event": "compaction_started", "files_L0": [9, 7], "files_L1": [4]}
2026/12/20-08:17:06.500000 2 [WARN] [db/column_family.cc:944] [default] ${message}
2026/12/20-08:17:07.000000 1 EVENT_LOG_v1 {"time_micros": 1797754627000000, "job": 3, "event": "compaction_finished"}
`);

  /** Lines as RocksDB writes them (db/column_family.cc, `RecalculateWriteStallConditions`). */
  test.each([
    ['Stopping writes because we have 36 level-0 files', 'level 0', undefined],
    ['Stalling writes because we have 20 level-0 files rate 16777216', 'level 0', true],
    [
      'Stalling writes because of estimated pending compaction bytes 68719476736 rate 1',
      'backlog',
      true,
    ],
  ])('%s', (line, cause, slowed) => {
    const { waits, merges } = rocks(line);
    expect(waits).toEqual([{ from: 500_000, to: 1_000_000, cause, ...(slowed && { slowed }) }]);
    expect(merges[0]!.words).toBe('2 files of level 0 with 1 file of level 1');
  });

  test('a LevelDB with too many files in level 0', () => {
    const { waits } = parseTimeline(`2026/12/20-08:17:05.000000 1 Compacting 12@0 + 3@1 files
2026/12/20-08:17:05.250000 1 Too many L0 files; waiting...
2026/12/20-08:17:06.000000 1 Compacted 12@0 + 3@1 files => 900 bytes`);
    expect(waits).toEqual([{ from: 250_000, to: 1_000_000, cause: 'level 0' }]);
  });

  test('goleveldb delays are logged at their end, also past midnight', () => {
    const { waits, micros } = parseTimeline(`=============== Mar 11, 2022 (CST) ===============
23:59:59.500000 log@legend F·NumFile
23:59:59.900000 db@open done T·17.752653ms
00:00:01.000000 db@write was delayed N·12 T·1.05s`);
    expect(micros).toBe(1_050_000);
    expect(waits).toEqual([{ from: 0, to: 1_050_000, cause: 'level 0', slowed: true }]);
  });
});

/** RocksDB adds up its own waits, from before the line in the LOG to after the flush. */
test('a real RocksDB run yields stalls, at most one per stall line', ({ skip }) => {
  skip(!hasDbBench(), DB_BENCH_SKIP_REASON);
  const log = overwriteRocksDB(20_000, 120_000, [
    '--benchmarks=fillrandom,stats',
    '--compaction_style=1',
    '--dump_malloc_stats=false',
    '--stats_dump_period_sec=1',
  ]);
  const { waits } = parseTimeline(log);
  // The same wait may be logged several times.
  expect(waits.length).toBeLessThanOrEqual(
    log.match(/(Stopping|Stalling) writes because/g)!.length,
  );
  expect(waits.length).toBeGreaterThan(0);
}, 60_000);

test('the caption reports a LOG without stalls', () => {
  const timeline = parseTimeline(`2026/12/20-08:17:05.000000 1 Level-0 table #5: started
2026/12/20-08:17:05.001000 1 Level-0 table #5: 900 bytes OK`);
  expect(stallEngine.caption(stallEngine.init(timeline, 1), [])).toContain('It logged no stall.');
});
