import { expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import costs from './costs.json' with { type: 'json' };
import { getStep, type MergeState } from './engine.ts';
import { mergeSort } from './merge-sort.ts';
import piece from './piece.ts';
import { getMinRun, traceSort } from './sort.ts';

const { runs } = loadRecording<{
  runs: { values: number[]; pairs: number[][]; order: number[] }[];
}>(new URL('testing/recordings/cpython.json.gz', import.meta.url));

test('makes CPython’s comparisons in the same order, and is as stable', () => {
  expect(runs).toHaveLength(122);
  for (const { values, pairs, order } of runs) {
    const trace = traceSort(values, getMinRun(values.length), 7);
    expect(trace.comparisons.join(' ')).toBe(pairs.join(' '));
    expect(trace.order).toEqual(order);
  }
});

test.each([3, Infinity])('sorts short runs with a threshold of %d', (minGallop) => {
  for (const { values, order } of runs)
    expect(traceSort(values.slice(0, 24), 4, minGallop).order).toEqual(
      order.filter((item) => item < 24),
    );
});

test('six probes move ten items, and four appended items take 101 comparisons', () => {
  const { gallop, moved } = getStep(getStateAt(piece, 'timsort-runs', 'block')).merge!;
  expect(gallop!.probes.map(({ at }) => at - moved[0]!)).toEqual([0, 1, 3, 7, 9, 10]);
  expect(moved).toHaveLength(10);
  expect(getStep(getStateAt(piece, 'timsort-cpython', 'end')).comparisons).toBe(101);
});

test('merge sort takes (n/2) log n comparisons at best, and n log n − n + 1 at worst', () => {
  const sorted = [0, 1, 2, 3, 4, 5, 6, 7];
  expect(mergeSort(sorted)).toEqual({ sorted, comparisons: 12 });
  expect(mergeSort([0, 4, 2, 6, 1, 5, 3, 7])).toEqual({ sorted, comparisons: 17 });
});

test('the text has the counts of both sorts, and of Python', () => {
  const count = (id: string): number[] => {
    const state = getStateAt<MergeState>(piece, id, 'end');
    return [getStep(state).comparisons, mergeSort(state.config.values).comparisons];
  };
  expect(count('timsort-runs')).toEqual([48, 66]);
  expect(count('timsort-cpython')).toEqual([101, 202]);
  expect(costs.runs.map(({ value }) => value.toFixed(1))).toEqual(['1.0', '1.0', '12.0']);
});
