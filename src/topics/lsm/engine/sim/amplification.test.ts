import { expect, test } from 'vitest';
import {
  readAmplification,
  spaceAmplification,
  writeAmplification,
  writeAmplificationWithLog,
} from './amplification.ts';
import { NO_COUNTERS } from './counters.ts';
import type { Counters } from './types.ts';

const COUNTERS: Counters = {
  ...NO_COUNTERS,
  userBytes: 1000,
  walBytes: 1200,
  flushBytes: 1100,
  compactionWritten: [2000, 900, 0, 0, 0, 0, 0],
  compactionRead: [9999, 9999, 0, 0, 0, 0, 0],
  tableBytes: 1500,
  liveBytes: 600,
  peakBytes: 3000,
  gets: 4,
  filesTouched: 10,
  tablesRead: 6,
};

test('amplifications are ratios of the counters', () => {
  expect(writeAmplification(COUNTERS)).toBe(4);
  expect(writeAmplificationWithLog(COUNTERS)).toBe(5.2);
  expect(spaceAmplification(COUNTERS)).toBe(2.5);
  expect(readAmplification(COUNTERS)).toBe(2.5);
});

test('there is none before anything was written or read', () => {
  for (const amplification of [writeAmplification, spaceAmplification, readAmplification])
    expect(amplification(NO_COUNTERS)).toBeNull();
});
