import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FEATURES, listOmittedFeatures, listTestPatterns } from './features.ts';

const GROUPS = ['1', '2', '3', '4', '5', '6'];
const listOmitted = (group: string, ...changes: string[][]) =>
  listOmittedFeatures(group, () => changes).map(({ id }) => id);
const countRuns = (id: string, ...changes: string[][]) =>
  GROUPS.filter((group) => !listOmitted(group, ...changes).includes(id)).length;

test('every listed spec and source exists', () => {
  const paths = FEATURES.flatMap(({ specs, sources }) => [...specs, ...sources]);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

test.each(FEATURES)('without a change, one of the six groups tests $id', ({ id }) => {
  expect(countRuns(id, ['README.md'])).toBe(1);
});

test.each(['src/player/share/video.ts', 'e2e/player/files.spec.ts', 'package-lock.json'])(
  'after a change of %s, every run tests the downloads for twenty commits',
  (path) => {
    const unrelated = (count: number) => Array.from({ length: count }, () => ['README.md']);
    // The first change is the working tree.
    expect(countRuns('downloads', [path])).toBe(6);
    expect(countRuns('downloads', ...unrelated(20), [path])).toBe(6);
    expect(countRuns('downloads', ...unrelated(21), [path])).toBe(1);
  },
);

test('nothing is left out with GROUP=all, or without Git', () => {
  expect(listOmitted('all')).toEqual([]);
  expect(listOmittedFeatures('1', () => null)).toEqual([]);
});

test('a feature’s pattern matches its files and its tag, and no other test', () => {
  const [pattern] = listTestPatterns(['downloads']);
  expect('chromium e2e/player/files.spec.ts a GIF').toMatch(pattern!);
  expect('chromium e2e/site/browsers.spec.ts Firefox a film @downloads').toMatch(pattern!);
  expect('chromium e2e/site/browsers.spec.ts Firefox downloads').not.toMatch(pattern!);
  expect(listTestPatterns([])).toEqual([]);
});
