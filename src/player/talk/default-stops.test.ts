import { expect, test } from 'vitest';
import type { AnyFrame } from '#core/timeline.ts';
import { fillStops, listSeriesEnds, selectStops } from './default-stops.ts';

test('a long run keeps its key frames and its end, with the other stops spread between', () => {
  const labelled = Array.from({ length: 20 }, (_, i) => 10 * (i + 1));
  expect(selectStops([35, 0], labelled)).toEqual([
    0, 20, 35, 40, 60, 80, 100, 120, 140, 160, 180, 200,
  ]);
  expect(selectStops([3, 0], [5, 3, 1])).toEqual([0, 1, 3, 5]);
});

test('a series of like events has one stop, at its end', () => {
  const kinds = ['ask', 'promise', 'promise', 'propose', 'vote', 'vote'];
  const frames = [[], ...kinds.map((kind) => [{ kind }])].map((events, index) => ({
    index,
    events,
  }));
  expect(listSeriesEnds(frames as unknown as AnyFrame[])).toEqual([0, 1, 3, 4, 6]);
});

test('the frames after an action get stops only if all of them fit', () => {
  expect(fillStops([0, 1, 8, 10, 12], 8)).toEqual([0, 1, 8, 9, 10, 11, 12]);
  expect(fillStops([0, 1, 11], 1)).toHaveLength(12);
  expect(fillStops([0, 1, 12], 1)).toEqual([0, 1, 12]);
  expect(fillStops([0, 5], 7)).toEqual([0, 5]);
});
