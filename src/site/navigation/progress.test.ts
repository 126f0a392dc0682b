import { expect, test } from 'vitest';
import {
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

test('the page that was added to becomes the most recent', () => {
  expect(Object.keys(mergeProgress({ a: ['x'], b: ['x'] }, { a: ['y'] }))).toEqual(['b', 'a']);
});
