import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { estimateOutage, listAdvice, suggestTuning, type Tuning } from './advice.ts';

/** etcd’s defaults, on a local network. */
const DEFAULTS: Tuning = { fsync: 2, roundTrip: 1, heartbeat: 100, timeout: 1000, clockError: 0 };
const ids = (change: Partial<Tuning>) => listAdvice({ ...DEFAULTS, ...change }).map(({ id }) => id);

/** All bounds are etcd’s; it refuses to start if one of the first two is violated. */
test.each<[Partial<Tuning>, string]>([
  [{ heartbeat: 300 }, 'five-heartbeats'],
  [{ timeout: 60_000 }, 'too-long'],
  [{ roundTrip: 130 }, 'ten-round-trips'],
  [{ roundTrip: 350, timeout: 4000 }, 'too-many-heartbeats'],
  [{ fsync: 25 }, 'slow-disk'],
  [{ fsync: 1200 }, 'disk-is-dead'],
])('%j: %s', (change, id) => {
  expect(ids(change)[0]).toBe(id);
});

test('the defaults are fine on a local network', () => {
  expect(ids({})).toEqual(['fine', 'lease']);
  expect(suggestTuning(DEFAULTS)).toBeNull();
});

test('a timeout raised for a slow disk gets no suggestion', () => {
  expect(suggestTuning({ ...DEFAULTS, fsync: 1500, timeout: 3000 })).toBeNull();
});

test('the suggested settings cause no warning at any round-trip time', async () => {
  const roundTrip = fc.integer({ min: 0, max: 2000 });
  await fc.assert(
    fc.property(roundTrip, fc.integer({ min: 1, max: 10_000 }), (trip, heartbeat) => {
      const tuning = { ...DEFAULTS, roundTrip: trip, heartbeat };
      const advice = listAdvice(suggestTuning(tuning) ?? tuning);
      expect(advice.map(({ id }) => id)).toEqual(['fine', 'lease']);
    }),
    { seed: 7 },
  );
});

test('the outage includes the fsync of votes and entries', () => {
  expect(estimateOutage({ ...DEFAULTS, fsync: 5, roundTrip: 20 })).toEqual({
    timeoutRange: [1000, 2000],
    election: 30,
    firstCommit: 25,
  });
});
