import { expect, test } from 'vitest';
import { formatProgress, parseProgress } from '../navigation/progress.ts';
import { listSyllabusStops, listSyllabusUnits } from '../navigation/syllabus.ts';
import { pageTable } from '../navigation/testing/load-pages.ts';
import { listExercises } from './exercises.ts';
import { LECTURES, listFigureLinks } from './lectures.ts';
import { findLinkAfterExercise, findStepAfterPage } from './next-step.ts';
import { addWins, isWon } from './wins.ts';

const units = listSyllabusUnits(pageTable);

test('the course has 34 pages, among them all nine of the released reading path', () => {
  const ids = listSyllabusStops(pageTable).map(({ id }) => id);
  const released = 'plug lsm nat replication sync crdt two-phase-commit paxos flp'.split(' ');
  expect(new Set(ids).size).toBe(34);
  expect(ids).toEqual(expect.arrayContaining(released));
});

test.each(units)('unit $number leads through its pages and an exercise to the next', (unit) => {
  const steps = unit.pages.map(({ id }) => findStepAfterPage(unit, id).href);
  expect(steps).toEqual([
    ...unit.pages.slice(1).map(({ href }) => href),
    `/play/${unit.exercises[0]}/`,
  ]);
  for (const key of unit.exercises)
    expect(findLinkAfterExercise(units, key)?.path).toBe(
      units[unit.number]?.pages[0]?.href ?? '/start/',
    );
});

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
