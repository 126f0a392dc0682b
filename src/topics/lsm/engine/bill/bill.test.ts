import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '../../../../lab/timeline.ts';
import { bill } from '../../bill-scenario.ts';
import { writeAmplification } from '../sim/amplification.ts';
import { type BillState, sumsOf, writesOf } from './engine.ts';

const frames = computeFrames(bill, createMainRun(bill)).map(({ state }) => state as BillState);

test('the items add up to the store’s write amplification, in every frame', () => {
  for (const { store } of frames) {
    const total = sumsOf(store.counters).reduce((a, b) => a + b, 0);
    expect(total).toBeCloseTo(writeAmplification(store.counters)!, 10);
  }
});

test('each line is what the store’s counters grew by', () => {
  for (const [i, { store, lines }] of frames.entries()) {
    if (i === 0) continue;
    const written = ({ counters }: BillState['store']) =>
      counters.flush + counters.compactionWritten.reduce((a, b) => a + b, 0);
    expect(lines.at(-1)!.written).toBe(written(store) - written(frames[i - 1]!.store));
  }
});

/** What the article says of key 217, read off the files of the tree and not off the lines. */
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
  expect(writesOf(end, end.key)).toHaveLength(4);
});
