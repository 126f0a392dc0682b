import { expect, test } from 'vitest';
import { addLinked, addReading, findOpenStep, findPlace, isDetour } from './place.ts';
import { formatProgress, isRead, parseProgress } from './progress.ts';

const STEPS = ['a', 'b', 'unit-1', 'c', 'd', 'unit-2'];

test.each([
  ['', [], 'a'],
  ['other=end', [], 'a'],
  ['b=opening', [], 'b'],
  ['c=opening&a=opening', [], 'a'],
  ['a=end&b=end', [], 'unit-1'],
  ['a=end&b=end', ['unit-1'], 'c'],
  ['a=end&b=end&place=c', [], 'c'],
  ['c=end&place=none', [], 'a'],
  ['c=end&place=removed', [], 'a'],
  ['d=end', ['unit-2'], 'a'],
  ['a=end&b=end&c=end&d=end', ['unit-2'], 'unit-1'],
  ['a=end&b=end&c=end&d=end', ['unit-1', 'unit-2'], undefined],
])('with “%s” and wins in %j, the course continues at %s', (text, won: string[], step) => {
  const progress = parseProgress(text);
  const isDone = (id: string): boolean => isRead(progress, id) || won.includes(id);
  expect(findOpenStep(progress, STEPS, isDone)).toBe(step);
});

test.each([
  ['', undefined],
  ['a=end', 'a'],
  ['d=piece&b=opening', 'b'],
  ['a=end&place=unit-1', 'unit-1'],
])('after “%s”, reading other pages and reloading keeps the place %s', (text, place) => {
  let progress = parseProgress(text);
  for (const page of ['d', 'other', 'a', 'c']) {
    progress = parseProgress(formatProgress(addReading(progress, { [page]: ['end'] }, STEPS)));
    expect([findPlace(progress, STEPS), isRead(progress, page)]).toEqual([place, true]);
  }
});

test.each([
  ['d=end&c=opening', 'c'],
  ['d=end&place=a', 'a'],
  ['d=end&place=none', 'b'],
  ['unit-2', 'b'],
])('the link “%s” leaves a student of page b at %s', (link, place) => {
  const progress = addLinked(parseProgress('a=end&place=b'), parseProgress(link), STEPS);
  expect(findPlace(progress, STEPS)).toBe(place);
});

test.each([
  ['place=a', 'a', false],
  ['a=end&place=b', 'a', false],
  ['b=end', 'c', false],
  ['place=a', 'c', true],
  ['place=d', 'a', true],
])('with “%s”, page %s is a detour: %s', (text, page, expected) => {
  expect(isDetour(parseProgress(text), page, STEPS)).toBe(expected);
});
