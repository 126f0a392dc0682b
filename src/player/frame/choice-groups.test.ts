import { expect, test } from 'vitest';
import { groupChoices } from './choice-groups.ts';

const group = (...labels: string[]) =>
  groupChoices(labels.map((label) => ({ label }))).map(({ actor, choices }) => [
    actor,
    choices.map(({ label }) => label),
  ]);

test('a few choices stay in one group, in their order', () => {
  expect(group('B sends', 'A sends', 'B waits')).toEqual([
    [undefined, ['B sends', 'A sends', 'B waits']],
  ]);
});

test('many choices are grouped by their subject, or else by the first party that they name', () => {
  expect(
    group(
      'Wait 30 s',
      'R10 votes',
      'R2’s timer fires',
      'Crash R2',
      'Network drops a vote from R2',
      'Network drops a vote from R10',
      'Deliver messages by hand',
      'Ada: book seat 1',
      'Ada: cancel seat 2',
      'Take Ada offline',
    ),
  ).toEqual([
    ['Ada', ['Ada: book seat 1', 'Ada: cancel seat 2', 'Take Ada offline']],
    ['Network', ['Network drops a vote from R2', 'Network drops a vote from R10']],
    ['R2', ['R2’s timer fires', 'Crash R2']],
    ['R10', ['R10 votes']],
    [undefined, ['Wait 30 s', 'Deliver messages by hand']],
  ]);
});
