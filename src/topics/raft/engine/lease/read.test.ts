import { expect, test } from 'vitest';
import { getMaxSafeLease, getTakeoverTimes, type ReadConfig, toLeaseConfig } from './read.ts';
import { findStaleRead } from './search.ts';

const BASE_CONFIG: ReadConfig = {
  guard: 'voters',
  lease: 11,
  timeout: 11,
  error: 10,
  from: 'sent',
};

/** The bound is from section 6.4.1 of Ongaro’s dissertation; the search does not use it. */
test.each(['voters', 'log'] as const)(
  'search and formula agree at each clock error and lease: a lease that the %s guard',
  (guard) => {
    const mismatches: ReadConfig[] = [];
    let safe = 0;
    for (const timeout of [7, 11]) {
      for (let error = 0; error <= 30; error += 5) {
        for (let lease = 1; lease <= 12; lease += 1) {
          const config = { ...BASE_CONFIG, guard, timeout, error, lease };
          const isSafe = findStaleRead(toLeaseConfig(config, 2)) === null;
          if (isSafe) safe += 1;
          if (isSafe !== lease <= getMaxSafeLease(config)) mismatches.push(config);
        }
      }
    }
    expect(mismatches).toEqual([]);
    expect(safe).toBeGreaterThan(50);
  },
);

test('the voter guard delays the election, the log guard only the first commit', () => {
  expect(getTakeoverTimes(BASE_CONFIG)).toEqual({ electedAt: 4, commitsAt: 4 });
  expect(getTakeoverTimes({ ...BASE_CONFIG, guard: 'log' })).toEqual({
    electedAt: 0,
    commitsAt: 4,
  });
});

test('a lease that is counted from the answer is never safe', () => {
  expect(
    findStaleRead(toLeaseConfig({ ...BASE_CONFIG, error: 0, from: 'answered' })),
  ).toMatchObject({ moves: 6 });
});
