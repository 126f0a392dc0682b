import { expect, test } from 'vitest';
import { getDiskBytes, spaceGrowthEngine } from './engine.ts';
import { recordGrowth } from './record.ts';

const MEMTABLE = 4 << 20;

test('the recorded runs match the fast engine', async () => {
  const growths = { wide: recordGrowth(1000, MEMTABLE), narrow: recordGrowth(400, MEMTABLE) };
  const text = `${JSON.stringify(growths)}\n`;
  await expect(text).toMatchFileSnapshot('../../compared/growths.json');
});

/** Rounds before the manual compaction, and the bytes that a real store had after forty rounds. */
test.each([
  [20, 110_110_873],
  [10, 152_221_924],
])('a full compaction after %d rounds empties the store, which then grows again', (rounds, end) => {
  let state = spaceGrowthEngine.init(recordGrowth(1000, MEMTABLE), 1);
  for (let round = 1; round <= 40; round++) {
    state = spaceGrowthEngine.step(state, { type: 'round' }).state;
    if (round !== rounds) continue;
    state = spaceGrowthEngine.step(state, { type: 'merge-all' }).state;
    expect(getDiskBytes(state)).toBe(9205);
  }
  expect(Math.abs(getDiskBytes(state) - end)).toBeLessThan(100);
});

/** google/leveldb#603, made again with a real store: see `fast/leveldb-oracle.test.ts`. */
test.each([
  [1000, 200e6, 220e6],
  [400, 0, 50e6],
])('forty rounds of %d records leave %d to %d bytes', (records, least, most) => {
  let state = spaceGrowthEngine.init(recordGrowth(records, MEMTABLE), 1);
  for (let round = 0; round < 40; round++) {
    state = spaceGrowthEngine.step(state, { type: 'round' }).state;
    expect(getDiskBytes(state)).toBeLessThanOrEqual(most);
  }
  expect(getDiskBytes(state)).toBeGreaterThan(least);
});
