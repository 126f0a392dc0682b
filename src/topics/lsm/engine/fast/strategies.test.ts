import { expect, test } from 'vitest';
import { createListConfig } from './loads.ts';
import { advanceFastRun } from './run.ts';
import { runStrategy, STRATEGIES, type StrategyName, startStrategy } from './strategies.ts';

const NAMES = Object.keys(STRATEGIES) as StrategyName[];
const KEYS = 3000;

const load = (deletes: number) => {
  const plain = createListConfig([], KEYS, 16);
  return {
    ...plain,
    options: { ...plain.options, writeBufferBytes: 64 << 10 },
    workload: {
      kind: 'writes',
      distribution: 'uniform',
      operations: 20_000,
      valueBytes: 200,
      deletes,
    },
  } as const;
};

/** Under every strategy a read returns the last write, unless the key's file was dropped. */
test.each(NAMES)('%s keeps the newest version of every key, and counts those it drops', (name) => {
  for (const deletes of [0, 0.3]) {
    const run = startStrategy(name, load(deletes), 7);
    advanceFastRun(run, Number.POSITIVE_INFINITY);
    const found = new Map<number, { seq: number; put: boolean }>();
    const tables = run.version.levels.flat().map(({ columns }) => columns);
    const { entries, count } = run.memtable;
    const fresh = {
      keys: entries.keys.slice(0, count),
      seqs: entries.seqs.slice(0, count),
      values: entries.values.slice(0, count),
    };
    for (const { keys, seqs, values } of [...tables, fresh])
      for (const [i, key] of keys.entries())
        if (seqs[i]! > (found.get(key)?.seq ?? 0))
          found.set(key, { seq: seqs[i]!, put: values[i]! % 2 === 1 });
    let missing = 0;
    for (let key = 0; key < KEYS; key++) {
      const alive = run.liveBytesByKey[key]! > 0;
      const version = found.get(key);
      if (alive && run.newestSeqByKey[key] === 0) missing++;
      else if (alive) expect(version).toEqual({ seq: run.newestSeqByKey[key], put: true });
      // A deleted key may be found dead, or not at all; never alive, unless its delete was dropped.
      else if (name !== 'fifo') expect(version?.put ?? false).toBe(false);
    }
    expect(missing).toBe(run.lostKeys);
    expect(missing > 0).toBe(name === 'fifo');
  }
});

/** ScyllaDB gives about 4 for size-tiered and 10 for leveled; these loads are small, the order is the same. */
test('size-tiered writes least of those that lose nothing, and needs most disk', () => {
  const plain = createListConfig([], 48_000, 16);
  const config = {
    ...plain,
    workload: {
      kind: 'writes',
      distribution: 'uniform',
      operations: 240_000,
      valueBytes: 984,
      deletes: 0,
    },
  } as const;
  const runs = Object.fromEntries(NAMES.map((name) => [name, runStrategy(name, config, 1)]));
  const [tiered, leveled] = [runs['size-tiered']!, runs.leveled!];
  expect(tiered.writeAmplification).toBeLessThan(leveled.writeAmplification!);
  expect(tiered.counters.peakBytes).toBeGreaterThan(1.5 * leveled.counters.peakBytes);
  expect(runs.fifo!.counters.compactions).toBe(0);
}, 60_000);
