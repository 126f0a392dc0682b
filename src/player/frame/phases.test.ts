import { expect, test } from 'vitest';
import { listPhases } from './phases.ts';

const track = { first: 0, last: 20 };

test('labels become phases in the order of their frames, with spaces for hyphens', () => {
  expect(listPhases({ 'two-votes': 10, asked: 2 }, undefined, track)).toEqual([
    { name: 'asked', start: 2 },
    { name: 'two votes', start: 10 },
  ]);
});

test('a label has no phase at the last frame, outside a clip, or under the previous name', () => {
  const labels = { before: 1, prepared: 5, crowded: 6, sent: 15, end: 20 };
  const phases = listPhases(labels, undefined, { first: 4, last: 20 });
  expect(phases.map(({ name }) => name)).toEqual(['prepared', 'sent']);
});

test('a track has six phases at most', () => {
  const labels = Object.fromEntries([...'abcdefghij'].map((name, i) => [name, 2 * i]));
  expect(listPhases(labels, undefined, track)).toHaveLength(6);
});

test('own phases replace the labels, and a branch omits those that it never reaches', () => {
  expect(
    listPhases({ voted: 4 }, { prepare: 0, votes: 'voted', commit: 'decided' }, track),
  ).toEqual([
    { name: 'prepare', start: 0 },
    { name: 'votes', start: 4 },
  ]);
});
