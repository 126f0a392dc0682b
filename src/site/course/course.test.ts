import { expect, test } from 'vitest';
import { isDetour } from '../navigation/place.ts';
import { formatProgress, parseProgress } from '../navigation/progress.ts';
import { listSteps, listSyllabusStops, listSyllabusUnits } from '../navigation/syllabus.ts';
import { pageTable } from '../navigation/testing/load-pages.ts';
import { listExercises } from './exercises.ts';
import { LECTURES, listFigureLinks } from './lectures.ts';
import { findLinkAfterExercise, findStepAfterPage } from './next-step.ts';
import { addWins, formatWin, isWon, rateUnit } from './wins.ts';

const units = listSyllabusUnits(pageTable);

test('the course has 34 pages, among them all nine of the released reading path', () => {
  const ids = listSyllabusStops(pageTable).map(({ id }) => id);
  const released = 'plug lsm nat replication sync crdt two-phase-commit paxos flp'.split(' ');
  expect(new Set(ids).size).toBe(34);
  expect(ids).toEqual(expect.arrayContaining(released));
});

test.each(units)(
  'unit $number leads through its pages and an exercise to the next',
  async (unit) => {
    const steps = await Promise.all(unit.pages.map(({ id }) => findStepAfterPage(unit, id)));
    expect(steps.map(({ href }) => href)).toEqual([
      ...unit.pages.slice(1).map(({ href }) => href),
      `/play/${unit.exercises[0]}/`,
    ]);
    for (const key of unit.exercises)
      expect(findLinkAfterExercise(units, key)?.path).toBe(
        units[unit.number]?.pages[0]?.href ?? '/start/',
      );
  },
);

test.each(units)('the exercises of unit $number exist, and store their results', (unit) => {
  const stored = listExercises(unit).filter(({ game }) => !game.findDailyPositions);
  expect(stored.map(({ key }) => key)).toEqual(unit.exercises);
});

test.each(Object.entries(LECTURES))('all figures of the lecture “%s” exist', (_, figures) => {
  expect(listFigureLinks(figures).map(({ label }) => label)).toEqual(Object.keys(figures));
});

test('a link has the imported wins and the won exercises, but no other game', () => {
  const result = { moves: 3, helped: false };
  const progress = addWins(
    parseProgress('plug=end&exercises=once-mend-it'),
    ['nat/thief', 'plug/save-it'],
    { 'nat/thief': result, 'raft/other': result },
  );
  expect(formatProgress(progress)).toBe('plug=end&exercises=once-mend-it.nat-thief');
  expect(['once/mend-it', 'plug/save-it'].map((key) => isWon(progress, key))).toEqual([
    true,
    false,
  ]);
});

test('a link tells the wins with help from the others', () => {
  const results = { 'a/one': { moves: 3, helped: true }, 'a/two': { moves: 5, helped: false } };
  const linked = parseProgress(formatProgress(addWins({}, Object.keys(results), results)));
  expect(isWon(linked, 'a/one')).toBe(true);
  expect(formatWin(linked, 'a/one', undefined)).toContain('help');
  expect(formatWin(linked, 'a/two', undefined)).not.toContain('help');
});

test('an exercise continues the course only if no unread page lies before it', () => {
  const steps = listSteps(units);
  const read = (count: number) =>
    units.slice(0, count).flatMap(({ pages }) => pages.map(({ id }) => `${id}=end`));
  const inUnit3 = parseProgress([...read(2), `place=${units[2]!.pages[0]!.id}`].join('&'));
  const afterUnit5 = parseProgress([...read(5), 'place=unit-5'].join('&'));
  const { step } = findLinkAfterExercise(units, 'paxos/nobody-asks')!;
  expect(isDetour(inUnit3, step, steps)).toBe(true);
  expect(isDetour(afterUnit5, step, steps)).toBe(false);
});

test.each([
  [null, {}, ''],
  ['with help', { 'a/one': { moves: 3, helped: true } }, ''],
  ['solved', { 'a/one': { moves: 3, helped: true }, 'a/two': { moves: 6, helped: false } }, ''],
  ['at par', { 'a/one': { moves: 3, helped: true }, 'a/two': { moves: 5, helped: false } }, ''],
  ['solved', { 'a/one': { moves: 3, helped: true } }, 'exercises=a-two'],
  ['with help', {}, 'helped=a-two'],
  ['solved', {}, 'helped=a-two&exercises=a-two'],
  ['solved', { 'a/two': { moves: 6, helped: false } }, 'helped=a-two'],
])('a unit is rated %s with the results %j and the link “%s”', (rating, results, link) => {
  const exercises = [
    { key: 'a/one', par: 3 },
    { key: 'a/two', par: 5 },
  ];
  const progress = addWins(parseProgress(link), ['a/one', 'a/two'], results);
  expect(rateUnit(progress, exercises, results)).toBe(rating);
});
