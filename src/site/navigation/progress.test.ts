import { expect, test } from 'vitest';
import {
  findCurrentStop,
  findResumeIndex,
  formatProgress,
  isRead,
  mergeProgress,
  parseProgress,
} from './progress.ts';

test('progress has one form in storage and in links', () => {
  const text = 'plug=opening.rename.end&two-phase-commit=piece';
  const progress = parseProgress(text);
  expect({ ...progress }).toEqual({
    plug: ['opening', 'rename', 'end'],
    'two-phase-commit': ['piece'],
  });
  expect(formatProgress(progress)).toBe(text);
  expect([isRead(progress, 'plug'), isRead(progress, 'two-phase-commit')]).toEqual([true, false]);
});

test.each(['', 'main', '{"a":1}', 'plug=', '__proto__=end', 'plug=<b>', '%'])(
  '“%s” holds no progress',
  (text) => expect(Object.keys(parseProgress(text))).toEqual([]),
);

test('merging loses nothing of either side', () => {
  expect(mergeProgress({ a: ['x'], b: ['y'] }, { a: ['z', 'x'], c: ['x'] })).toEqual({
    a: ['x', 'z'],
    b: ['y'],
    c: ['x'],
  });
});

test.each([
  [[], 0],
  [['a'], 1],
  [['b', 'removed'], 2],
  [['c'], 2],
])('after %j reading resumes at figure %i', (played, index) => {
  expect(findResumeIndex(played, ['a', 'b', 'c'])).toBe(index);
});

test.each([
  ['', 'a'],
  ['other=end', 'a'],
  ['b=opening', 'b'],
  ['b=end', 'c'],
  ['c=end', 'a'],
  ['c=opening&a=opening', 'a'],
  ['a=end&b=end&c=end', undefined],
])('with “%s” the syllabus continues at %s', (text, stop) => {
  expect(findCurrentStop(parseProgress(text), ['a', 'b', 'c'])).toBe(stop);
});

test('the page that was added to becomes the most recent', () => {
  expect(Object.keys(mergeProgress({ a: ['x'], b: ['x'] }, { a: ['y'] }))).toEqual(['b', 'a']);
});
