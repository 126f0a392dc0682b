import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { analyzeSql } from '../analyze.ts';

/*
 * A unique key admits 10:00–11:00 beside 10:30–11:30, or, on the room alone, only one booking ever.
 * Each constraint below was created on PostgreSQL 15, where it rejected the second of two
 * overlapping rows.
 */

const [START, END] = ["'2027-03-01 10:00'", "'2027-03-01 11:00'"];
const insert = (start: string, end: string): string =>
  `insert into bookings (room_id, starts_at, ends_at) values (4, ${start}, ${end})`;
const book = (where: string, write: string = insert(START, END)): string =>
  `begin;\nselect id from bookings where room_id = 4 and ${where};\n-- if there is none:\n${write};\ncommit;`;
const overlap = (start: string, end: string): string => `starts_at < ${end} and ends_at > ${start}`;

const analyze = (texts: readonly string[], system = 'postgresql-15', level = 'read-committed') =>
  runToEnd(analyzeSql(texts, system, level));

/** Returns the last statement of each offered constraint. Fails unless a double booking is found. */
function listConstraints(text: string, system?: string): readonly string[] {
  const { anomalyCount, fixes } = analyze([text], system);
  expect(anomalyCount).toBe(18);
  return fixes.flatMap(({ setupSql }) => setupSql?.split('\n').at(-1) ?? []);
}

const exclude = (range: string, rest = ''): string =>
  `alter table bookings add exclude using gist (room_id with =, ${range} with &&)${rest}`;
const END_FIRST = 'insert into bookings (room_id, ends_at, starts_at) values (4, $3, $2)';
const HALF_OPEN = 'tsrange(starts_at, ends_at)';
const CLOSED = "tsrange(starts_at, ends_at, '[]')";

describe.each([
  ['two bounds', book(overlap(START, END)), exclude(HALF_OPEN)],
  ['the end first', book(`ends_at > ${START} and starts_at < ${END}`), exclude(HALF_OPEN)],
  ['values on the left', book(`${END} > starts_at and ${START} < ends_at`), exclude(HALF_OPEN)],
  ['a negation', book(`not (ends_at <= ${START} or starts_at >= ${END})`), exclude(HALF_OPEN)],
  ['parameters', book(overlap('$2', '$3'), END_FIRST), exclude(HALF_OPEN)],
  [
    'parameters on the left',
    book('$3 > starts_at and $2 < ends_at', END_FIRST),
    exclude(HALF_OPEN),
  ],
  [
    'negated parameters',
    book('not (ends_at <= $2 or starts_at >= $3)', END_FIRST),
    exclude(HALF_OPEN),
  ],
  ['inclusive bounds', book(`starts_at <= ${END} and ends_at >= ${START}`), exclude(CLOSED)],
  [
    'BETWEEN',
    book(`(starts_at between ${START} and ${END} or ends_at between ${START} and ${END})`),
    exclude(CLOSED),
  ],
  [
    'three cases',
    book(
      `((starts_at <= ${START} and ends_at > ${START}) or (starts_at < ${END} and ends_at >= ${END}) or (starts_at >= ${START} and ends_at <= ${END}))`,
    ),
    exclude(HALF_OPEN),
  ],
  [
    'cancelled bookings',
    book(
      `status <> 'cancelled' and ${overlap(START, END)}`,
      `insert into bookings (room_id, status, starts_at, ends_at) values (4, 'new', ${START}, ${END})`,
    ),
    exclude(HALF_OPEN, " where (status <> 'cancelled')"),
  ],
  [
    'times of day',
    book(overlap("'10:00'", "'11:00'"), insert("'10:00'", "'11:00'")),
    exclude("tsrange(date '2000-01-01' + starts_at, date '2000-01-01' + ends_at)"),
  ],
  [
    'the comparison in the application',
    `select starts_at, ends_at from bookings where room_id = 4;\n-- if there is none:\n${insert(START, END)};\ncommit;`,
    null,
  ],
  ['the start only', book(`starts_at >= ${START} and starts_at < ${END}`), null],
  [
    'a duration',
    book(
      'starts_at < 660 and starts_at + minutes > 600',
      'insert into bookings (room_id, starts_at, minutes) values (4, 600, 60)',
    ),
    null,
  ],
])('an overlap test with %s', (_, text, constraint) => {
  test('gets an exclusion constraint or none on PostgreSQL', () => {
    expect(listConstraints(text)).toEqual(constraint ? [constraint] : []);
  });
  test('gets no constraint on MySQL', () => {
    expect(listConstraints(text, 'mysql-9')).toEqual([]);
  });
});

test.each([
  ['overlap', "'2027-03-01 10:30'", 18],
  ['touch', END, 0],
])('a pasted exclusion constraint and bookings that %s', (_, start, aborts) => {
  const end = "'2027-03-01 11:30'";
  const { tally, anomalyCount } = analyze([
    `${exclude(HALF_OPEN)};\n${book(overlap(START, END))}`,
    book(overlap(start, end), insert(start, end)),
  ]);
  expect([anomalyCount, tally.aborts]).toEqual([0, aborts]);
});
