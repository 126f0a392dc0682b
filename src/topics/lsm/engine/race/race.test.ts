import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { THOROUGH } from '#core/testing/thorough.ts';
import { STORE_NAMES } from '../others/stores.ts';
import type { WorkloadSpec } from '../workloads/types.ts';
import { getLaneSnapshots, raceCourse, raceEngine } from './engine.ts';
import { type RaceSpec, runRace } from './record.ts';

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

const OVERWRITES: RaceSpec = {
  load: 'random overwrites',
  keys: 48_000,
  keyBytes: KEY_BYTES,
  workload: writes('uniform', 240_000, 1000),
  memoryBytes: 4 << 20,
  stores: ['leveled', 'lazy', 'universal', 'size-tiered', 'fifo'],
  by: 'peak',
};
/** The same in a tenth of the size, with an LSM tree beside what is none. */
const SMALL: RaceSpec = {
  ...OVERWRITES,
  load: 'records of 100 bytes, written over again and again',
  keys: 120_000,
  workload: writes('uniform', 600_000, 100),
  memoryBytes: 1 << 20,
  stores: ['leveled', 'b-tree', 'bitcask', 'jungle'],
  by: 'written',
};
const LARGE: RaceSpec = {
  ...SMALL,
  load: 'records of 1,000 bytes, written over again and again',
  keys: 12_000,
  workload: writes('uniform', 60_000, 1000),
};
const IN_ORDER: RaceSpec = {
  ...OVERWRITES,
  load: 'new records in the order of their keys',
  keys: 240_000,
  workload: writes('sequential', 240_000, 1000),
};

const TODAY: RaceSpec = {
  ...OVERWRITES,
  stores: ['leveled', 'size-tiered', 'incremental', 'unified-t4', 'unified-l10'],
};

const RECORDED = '../../compared/races.json';

test('the recorded races match the fast engine', async () => {
  if (!THOROUGH) {
    const { large } = JSON.parse(readFileSync(join(import.meta.dirname, RECORDED), 'utf8'));
    expect(large).toEqual(runToEnd(runRace(LARGE)));
    return;
  }
  const races = {
    overwrites: runToEnd(runRace(OVERWRITES)),
    'in-order': runToEnd(runRace(IN_ORDER)),
    small: runToEnd(runRace(SMALL)),
    large: runToEnd(runRace(LARGE)),
    today: runToEnd(runRace(TODAY)),
  };
  const text = `${JSON.stringify(races)}\n`;
  await expect(text).toMatchFileSnapshot(RECORDED);
}, 60_000);

/** The figure adds files up by itself, so it is held to the counters of the run. */
test('the final lane snapshots match the counters of the runs', () => {
  const race = runToEnd(
    runRace({
      ...OVERWRITES,
      keys: 8_000,
      workload: writes('uniform', 40_000, 1000),
      stores: STORE_NAMES,
    }),
  );
  let state = raceEngine.init(race, 1);
  for (let next = raceCourse(state); next; next = raceCourse(state))
    state = raceEngine.step(state, next).state;
  const all = getLaneSnapshots(state);
  expect(all).toHaveLength(11);
  for (const [i, { diskBytes, files, diskHistory }] of all.entries()) {
    const { counters } = race.lanes[i]!;
    expect(diskBytes).toBe(counters.tableBytes);
    expect(files.reduce((sum, { bytes }) => sum + bytes, 0)).toBe(counters.tableBytes);
    expect(all[i]!.written).toBe(counters.written);
    expect(diskHistory.every(([at], k) => k === 0 || at >= diskHistory[k - 1]![0])).toBe(true);
  }
});
