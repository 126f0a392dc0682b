import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../../../lab/timeline.ts';
import { writeCostScenario } from '../../write-cost-scenario.ts';
import { writeAmplification } from '../sim/amplification.ts';
import { findKeyWrites, splitWriteAmplification, type WriteCostState } from './engine.ts';

const frames = computeFrames(writeCostScenario, createMainRun(writeCostScenario)).map(
  ({ state }) => state as WriteCostState,
);

test('the breakdown adds up to the write amplification in every frame', () => {
  for (const { store } of frames) {
    const total = splitWriteAmplification(store.counters).reduce((a, b) => a + b, 0);
    expect(total).toBeCloseTo(writeAmplification(store.counters)!, 10);
  }
});

test('each table write equals the growth of the store’s counters', () => {
  for (const [i, { store, tableWrites }] of frames.entries()) {
    if (i === 0) continue;
    const written = ({ counters }: WriteCostState['store']) =>
      counters.flushBytes + counters.compactionWritten.reduce((a, b) => a + b, 0);
    expect(tableWrites.at(-1)!.writtenBytes).toBe(written(store) - written(frames[i - 1]!.store));
  }
});

/** Checks the article's claim about key 217 against the tree's files, not against `tableWrites`. */
test('the followed key is written four times, though it is put once', () => {
  const end = frames.at(-1)!;
  const files = new Set<number>();
  let seq = 0;
  for (const { store } of frames)
    for (const table of store.version.levels.flat()) {
      const newest = table.entries.find((e) => e.key === end.key && e.seq > 2584);
      if (newest) files.add(table.number);
      seq = Math.max(seq, newest?.seq ?? 0);
    }
  expect(seq).toBe(2588);
  expect(files.size).toBe(4);
  expect(findKeyWrites(end, end.key)).toHaveLength(4);
});
