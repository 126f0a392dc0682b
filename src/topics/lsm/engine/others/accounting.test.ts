import { expect, test } from 'vitest';
import { createListConfig } from '../fast/loads.ts';
import type { SimConfig } from '../sim/types.ts';
import { runStore, type StoreName } from './stores.ts';

/** Runs a store at a given disk throughput; the client writes 1,000 bytes every 60 µs. */
function run(store: StoreName, backgroundBytesPerMicro: number) {
  const plain = createListConfig([], 12_000, 16);
  const config: SimConfig = {
    ...plain,
    options: { ...plain.options, writeBufferBytes: 1 << 20 },
    timing: { ...plain.timing, backgroundBytesPerMicro },
    workload: {
      kind: 'writes',
      distribution: 'uniform',
      operations: 60_000,
      valueBytes: 984,
      deletes: 0,
    },
  };
  return runStore(store, config, 1);
}

/** LMDB has no thread of its own: `mdb_txn_commit` returns when the pages are written. */
test('a B-tree commit blocks until every page is written', () => {
  const { counters, clock, edits } = run('b-tree', 100);
  // The last commit follows the end of the workload, and stalls nothing.
  const last = edits.at(-1)!.counters.flushBytes - edits.at(-2)!.counters.flushBytes;
  expect(counters.stallMicros / 1e6).toBeCloseTo((counters.flushBytes - last) / 100 / 1e6, 3);
  expect(clock).toBe(60_000 * 60 + counters.stallMicros);
});

test('Bitcask stalls only if the disk is slower than the client', () => {
  expect(run('bitcask', 100).longestStallMicros).toBe(0);
  const slow = run('bitcask', 10);
  expect(slow.longestStallMicros).toBeGreaterThan(0);
  // The run takes at least as long as the disk needs for the client's bytes.
  expect(slow.clock).toBeGreaterThan(slow.edits.at(-3)!.counters.flushBytes / 10);
});

test('Jungle throttles only after sixteen unflushed logs', () => {
  const flushes = run('jungle', 4).edits.filter(({ kind }) => kind === 'flush');
  const first = flushes.findIndex(({ longestStallMicros }) => longestStallMicros > 0);
  expect(first).toBeGreaterThanOrEqual(16);
  expect(run('jungle', 100).longestStallMicros).toBe(0);
});
