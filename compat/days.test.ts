import { expect, test } from 'vitest';
import { pickInRotation } from '#player/game/day.ts';
import { listWeekdayPositions } from '#site/today/positions.ts';
import { getWeekday, getWeekdayIndex, parseIsoDay } from '#site/today/schedule.ts';
import type { RecordedDay } from './recorders/days.ts';
import { listEntries } from './records.ts';

const positions = await listWeekdayPositions();

/** Selects the puzzle of a date as `src/site/today/start-today.ts` does in the page. */
function getPuzzle(date: string): RecordedDay {
  const day = parseIsoDay(date)!;
  const { id, topic, challenge } = getWeekday(day).kind;
  const setup = pickInRotation(positions[getWeekdayIndex(day)]!, Math.floor(day / 7));
  return [id, `${topic}/${challenge}`, setup];
}

test('each day has the puzzle that a release gave it', () => {
  const recorded = listEntries<RecordedDay>('days').map(
    ([, date, puzzle]) => [date, puzzle] as const,
  );
  expect(recorded.map(([date]) => [date, getPuzzle(date)])).toEqual(recorded);
});
