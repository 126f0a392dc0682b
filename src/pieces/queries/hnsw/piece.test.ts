import { expect, test } from 'vitest';
import { loadRecording } from '#core/testing/recorded.ts';
import { getStateAt } from '../../kit/testing/frames.ts';
import { hnswCourse, hnswEngine } from './engine.ts';
import { layOutLayers } from './layout.ts';
import { createSearch, getDistance, isMatch, POINTS, type Search } from './model.ts';
import piece from './piece.ts';

const { runs } = loadRecording<{ runs: { query: [number, number]; ef: number; ids: number[] }[] }>(
  new URL('testing/recordings/hnswlib.json', import.meta.url),
);

const getSearch = (id: string) => getStateAt<Search>(piece, `hnsw${id}`, 'filtered');

test('all 500 searches find the rows that hnswlib found', () => {
  expect(runs).toHaveLength(500);
  const found = runs.map(({ query: [x, y], ef }) => {
    let search = createSearch({ x, y, ef });
    while (!search.result) search = hnswEngine.step(search, hnswCourse(search)!).state;
    return search.candidates.toSorted().join();
  });
  expect(found).toEqual(runs.map(({ ids }) => ids.toSorted().join()));
});

test('8 candidates leave none of the 12 matches, and 16 leave three', () => {
  expect([...POINTS.keys()].filter(isMatch)).toHaveLength(12);
  expect(getSearch('').result).toEqual([]);
  expect(getSearch('').measured).toHaveLength(22);
  expect(getSearch('-wide').result).toEqual([50, 10, 40]);
  expect(getSearch('-wide').measured).toHaveLength(35);
});

test('one candidate stops at row 59, although row 43 is nearer', () => {
  const { candidates, config } = getSearch('-greedy');
  expect(candidates).toEqual([59]);
  expect(getDistance(config, 43)).toBeLessThan(getDistance(config, 59));
});

test('the picture has every layer, and the route passes through each', () => {
  const search = getStateAt<Search>(piece, 'hnsw', 'filtered');
  expect(layOutLayers(search).layers.map(({ rows }) => rows.length)).toEqual([60, 18, 7, 2, 1]);
  expect(search.route.map(({ layer }) => layer)).toEqual([4, 3, 2, 2, 1, 0]);
});

test('the dead end is three times as far from the query as row 32', () => {
  const { candidates, config } = getSearch('-dead-end');
  expect(candidates).toEqual([59]);
  expect(Math.sqrt(getDistance(config, 59) / getDistance(config, 32))).toBeCloseTo(3, 0);
});
