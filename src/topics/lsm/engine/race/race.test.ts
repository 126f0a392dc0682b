import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { THOROUGH } from '../../../../lab/testing/thorough.ts';
import { STORE_NAMES } from '../others/stores.ts';
import type { WorkloadSpec } from '../workloads/types.ts';
import { raceCourse, raceEngine, standings } from './engine.ts';
import { type RaceLoad, raced } from './record.ts';

const KEY_BYTES = 16;
const writes = (
  distribution: 'uniform' | 'sequential',
  operations: number,
  recordBytes: number,
): WorkloadSpec => ({
  kind: 'writes',
  distribution,
  operations,
  valueBytes: recordBytes - KEY_BYTES,
  deletes: 0,
});

const OVERWRITES: RaceLoad = {
  load: 'random overwrites',
  keys: 48_000,
  keyBytes: KEY_BYTES,
  workload: writes('uniform', 240_000, 1000),
  memoryBytes: 4 << 20,
  stores: ['leveled', 'lazy', 'universal', 'size-tiered', 'fifo'],
  by: 'peak',
};
/** The same in a tenth of the size, with an LSM tree beside what is none. */
const SMALL: RaceLoad = {
  ...OVERWRITES,
  load: 'records of 100 bytes, written over again and again',
  keys: 120_000,
  workload: writes('uniform', 600_000, 100),
  memoryBytes: 1 << 20,
  stores: ['leveled', 'b-tree', 'bitcask', 'jungle'],
  by: 'written',
};
const LARGE: RaceLoad = {
  ...SMALL,
  load: 'records of 1,000 bytes, written over again and again',
  keys: 12_000,
  workload: writes('uniform', 60_000, 1000),
};
const IN_ORDER: RaceLoad = {
  ...OVERWRITES,
  load: 'new records in the order of their keys',
  keys: 240_000,
  workload: writes('sequential', 240_000, 1000),
};

const RECORDED = '../../compared/races.json';

test('what the figure shows is what the fast engine does', async () => {
  if (!THOROUGH) {
    const { large } = JSON.parse(readFileSync(join(import.meta.dirname, RECORDED), 'utf8'));
    expect(large).toEqual(runToEnd(raced(LARGE)));
    return;
  }
  const races = {
    overwrites: runToEnd(raced(OVERWRITES)),
    'in-order': runToEnd(raced(IN_ORDER)),
    small: runToEnd(raced(SMALL)),
    large: runToEnd(raced(LARGE)),
  };
  const text = `${JSON.stringify(races)}\n`;
  await expect(text).toMatchFileSnapshot(RECORDED);
}, 60_000);

/** The figure adds files up by itself, so it is held to the counters of the run. */
test('the lanes end where the runs end', () => {
  const race = runToEnd(
    raced({
      ...OVERWRITES,
      keys: 8_000,
      workload: writes('uniform', 40_000, 1000),
      stores: STORE_NAMES,
    }),
  );
  let state = raceEngine.init(race, 1);
  for (let next = raceCourse(state); next; next = raceCourse(state))
    state = raceEngine.step(state, next).state;
  const all = standings(state);
  expect(all).toHaveLength(8);
  for (const [i, { disk, files, curve }] of all.entries()) {
    const { counters } = race.lanes[i]!;
    expect(disk).toBe(counters.tableBytes);
    expect(files.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(counters.tableBytes);
    expect(all[i]!.written).toBe(counters.written);
    expect(curve.every(([at], k) => k === 0 || at >= curve[k - 1]![0])).toBe(true);
  }
});
