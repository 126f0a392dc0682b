import { expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { loadRecording } from '#core/testing/recorded.ts';
import { listInterleavings } from './interleavings.ts';
import { judgeOutbox, listSkipped, POLL, runOutbox, type Strategy } from './outbox.ts';

type Recording = Record<string, [order: string, commits: string, polls: string, verdict: string][]>;
const recording = loadRecording<Recording>(
  new URL('../testing/recordings/outbox.json.gz', import.meta.url),
);

/** Strategy of each recorded relay. */
const STRATEGIES: Record<string, Strategy> = {
  id: 'id',
  time: 'id',
  mark: 'mark',
  horizon: 'xmin',
  log: 'log',
  message: 'log',
};

test('every poll returns the rows that PostgreSQL returned', async () => {
  const answers = Object.entries(recording).flatMap(([name, records]) => {
    const [relay, writerCount] = name.split('-');
    const steps = 'ABC'.slice(0, Number(writerCount)) + POLL;
    return records.map(([order, commits, polls, verdict]) => {
      const schedule = [...order].map((digit) => steps[Number(digit)]).join('') + POLL;
      const outbox = runOutbox(STRATEGIES[relay!]!, schedule);
      const format = (ids: readonly number[]) => ids.map((id) => outbox.writers[id - 1]).join('');
      return [
        `${relay}: ${schedule}`,
        `commits ${commits}, sent ${polls}: ${verdict}`,
        `commits ${format(outbox.log)}, sent ${outbox.polls.map(format).join('|')}: ${judgeOutbox(outbox)}`,
      ] as const;
    });
  });
  expect(answers.filter(([, theirs, ours]) => theirs !== ours)).toEqual([]);
  expect(answers).toHaveLength(6 * (30 + 90 + 630));
  await expect(
    serializeComparison({
      referenceSystem: 'PostgreSQL 15.18',
      date: null,
      agreed: answers.length,
      total: answers.length,
      answers: answers.slice(0, 6 * 30),
    }),
  ).toMatchFileSnapshot('../../compared/outbox.json');
});

const runAll = (strategy: Strategy, steps: string) =>
  listInterleavings(steps).map((order) => runOutbox(strategy, order + POLL));

test.each([
  ['id', '2/8 of 30', '10/20 of 90', '96/324 of 630'],
  ['mark', '0/8 of 30', '0/20 of 90', '0/360 of 630'],
  ['xmin', '0/10 of 30', '0/30 of 90', '0/420 of 630'],
  ['log', '0/0 of 30', '0/0 of 90', '0/0 of 630'],
] as const)('%s loses/reorders in %s, %s and %s', (strategy, ...expected) => {
  const counts = ['AABBR', 'AABBRR', 'AABBCCR'].map((steps) => {
    const verdicts = runAll(strategy, steps).map((outbox) => judgeOutbox(outbox));
    const count = (verdict: string) => verdicts.filter((each) => each === verdict).length;
    return `${count('lost')}/${count('order')} of ${verdicts.length}`;
  });
  expect(counts).toEqual(expected);
});

test.each([
  ['log', 10, 420],
  ['mark', 2, 96],
] as const)('%s: a consumer of the highest ID loses in %i and %i orders', (strategy, ...counts) => {
  const countLost = (steps: string) =>
    runAll(strategy, steps).filter((outbox) => judgeOutbox(outbox, true) === 'lost').length;
  expect([countLost('AABBR'), countLost('AABBCCR')]).toEqual(counts);
});

test('a row is skipped once it commits behind the cursor, and not while it is held back', () => {
  expect(listSkipped('id', runOutbox('id', 'ABBR'))).toEqual([]);
  expect(listSkipped('id', runOutbox('id', 'ABBRA'))).toEqual([1]);
  expect(listSkipped('xmin', runOutbox('xmin', 'ABBR'))).toEqual([]);
});
