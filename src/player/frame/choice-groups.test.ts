import { expect, test } from 'vitest';
import { groupChoices } from './choice-groups.ts';

const group = (...labels: string[]) =>
  groupChoices(labels.map((label) => ({ label }))).map((row) => row.map(({ label }) => label));

test('a few choices stay in one row, in their order', () => {
  expect(group('A sends', 'B sends', 'A waits')).toEqual([['A sends', 'B sends', 'A waits']]);
});

test('many choices get a row for each actor or verb, and one for the rest', () => {
  expect(
    group('Crash', 'R0 votes', 'R1 votes', 'R0’s timer fires', 'Drop 1', 'Drop 2', 'R10 votes'),
  ).toEqual([
    ['R0 votes', 'R0’s timer fires'],
    ['Drop 1', 'Drop 2'],
    ['Crash', 'R1 votes', 'R10 votes'],
  ]);
});
