import { expect, test } from 'vitest';
import { createListConfig } from '../fast/loads.ts';
import type { FastEdit } from '../fast/types.ts';
import type { SimConfig } from '../sim/types.ts';
import type { WorkloadSpec } from '../workloads/types.ts';
import { runJungle } from './jungle.ts';

const KEYS = 12_000;
const RECORD = 1000;
/** With the 32 bytes that ForestDB puts around a record. */
const WRITTEN = RECORD + 32;

function run(
  distribution: Extract<WorkloadSpec, { kind: 'writes' }>['distribution'],
  count: number,
) {
  const plain = createListConfig([], KEYS, 16);
  const config: SimConfig = {
    ...plain,
    options: { ...plain.options, writeBufferBytes: 1 << 20 },
    workload: {
      kind: 'writes',
      distribution,
      operations: count,
      valueBytes: RECORD - 16,
      deletes: 0,
    },
  };
  return runJungle(config, 1);
}

const merges = (edits: readonly FastEdit[]) => edits.filter(({ kind }) => kind === 'compaction');

test('new keys are appended once, and nothing is merged', () => {
  const { edits, counters } = run('sequential', KEYS);
  expect(merges(edits)).toHaveLength(0);
  // A place takes 34 bytes of a page of 4 KB, so that the index is a small part.
  expect(counters.flushBytes / (KEYS * WRITTEN)).toBeGreaterThan(1);
  expect(counters.flushBytes / (KEYS * WRITTEN)).toBeLessThan(1.1);
  expect(counters.tableBytes).toBe(counters.flushBytes);
});

test('a table is merged or written anew only when two thirds of it are dead', () => {
  const { edits, counters } = run('uniform', 10 * KEYS);
  const sizes = new Map<number, { bytes: number; level: number }>();
  let [down, anew] = [0, 0];
  for (const { kind, deleted, added } of edits) {
    // The table that goes comes first, and then those that only grow.
    const gone = sizes.get(deleted[0]?.number ?? 0);
    if (kind === 'compaction') {
      expect(gone!.bytes).toBeGreaterThan(4 << 20);
      if (gone!.level === 0) down++;
      else {
        anew++;
        expect(added).toHaveLength(1);
        expect(added[0]!.file.bytes).toBeLessThan(gone!.bytes / 3);
      }
    }
    for (const { number } of deleted) sizes.delete(number);
    for (const { level, file } of added) sizes.set(file.number, { bytes: file.bytes, level });
  }
  expect(down).toBeGreaterThan(3);
  expect(anew).toBeGreaterThan(3);
  expect([...sizes.values()].filter(({ level }) => level === 1)).toHaveLength(8);
  // Every key has its newest record somewhere.
  expect(counters.tableBytes).toBeGreaterThan(KEYS * WRITTEN);
});
