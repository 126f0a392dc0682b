import { describe, expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { withConfirmation, withCorrections } from '#paste/corrections.ts';
import { readText } from '#paste/read-text.ts';
import { reading } from './grammar.ts';
import { analyzeSql } from './sql/analyze.ts';
import { getConfirmedAnswer, inTransaction, load } from './testing/answers.ts';

// On PostgreSQL 15, two such requests with their own IDs overdraw the account and book the room twice.
const LEDGER = load('ledger-literal-id');
const BOOKING = load('booking-literal-id');
const LOCKED_LEDGER = LEDGER.replace('BEGIN;', 'BEGIN;\nSELECT pg_advisory_xact_lock(3);');
const withId = (text: string, id: string): string => text.replace(/(?<=VALUES \()[^,]+/, () => id);

describe.each([
  '1',
  '501',
  "'0b9f3c1e-5a77-4d20-9c11-7e2f6a8b4d55'",
  '$1',
  '?',
  ':id',
  'DEFAULT',
  'NULL',
  'gen_random_uuid()',
  "nextval('ids')",
])('an inserted primary key %s', (id) => {
  test('does not hide a race on a sum, for which a unique key is no fix', async () => {
    const { verdict, advice } = await getConfirmedAnswer(withId(LEDGER, id));
    expect(verdict).toBe('Write skew.');
    expect(advice.join()).not.toContain('add unique');
    expect(advice.at(-1)).toContain('repro_ledger');
  });

  test('does not hide a race behind ON CONFLICT DO NOTHING', async () => {
    const text = withId(LEDGER, id).replace('-50)', '-50) ON CONFLICT (id) DO NOTHING');
    expect((await getConfirmedAnswer(text)).verdict).toBe('Write skew.');
  });

  test('does not hide a double booking', async () => {
    const { verdict, advice } = await getConfirmedAnswer(withId(BOOKING, id));
    expect(verdict).toBe('Check-then-insert race.');
    expect(advice[0]).toContain('add unique (room, day)');
  });

  test('is no problem under a common lock', async () => {
    expect((await getConfirmedAnswer(withId(LOCKED_LEDGER, id))).isClear).toBe(true);
  });
});

test.each([
  ['has another name', BOOKING.replaceAll(/\bid\b/g, 'booking_no')],
  [
    'is part of a larger key',
    BOOKING.replace(' PRIMARY KEY', '').replace('date)', 'date, PRIMARY KEY (room, id))'),
  ],
  [
    'is selected by the check',
    BOOKING.replace('count(*)', '*')
      .replace("04';", "04' LIMIT 1;")
      .replace('count = 0', 'not found'),
  ],
  ['is in both copies of a text', BOOKING + BOOKING.replace(/.*\n/, '')],
])('a key that %s does not hide a double booking', async (_, text) => {
  expect((await getConfirmedAnswer(text)).verdict).toBe('Check-then-insert race.');
});

test.each([
  [
    'the checked columns',
    BOOKING.replaceAll(/\bid\b/g, 'ref').replace(
      'date)',
      'date, UNIQUE (ref), UNIQUE (room, day))',
    ),
  ],
  ['an ID that is looked up', BOOKING.replace(/WHERE .*/, 'WHERE id = 501;')],
])('a key on %s rejects the second insert', async (_, text) => {
  expect((await getConfirmedAnswer(text)).verdict).toBe('Unique violation.');
});

test('transactions that fail without concurrency get no all-clear', async () => {
  const text = withCorrections(withId(LOCKED_LEDGER, '7'), {
    'parameter new ledger.id': '7, 7',
    'rows of ledger': [{ id: '1', account: '3', amount: '500' }],
  });
  const { isClear, verdict } = await getConfirmedAnswer(text);
  expect([isClear, verdict]).toEqual([false, 'Unique violation without concurrency.']);
});

test('an amount that the text leaves open does not hide a race on its sum', async () => {
  const text = LEDGER.replace(/VALUES .*/, 'VALUES (:id, 3, :amount);');
  expect((await getConfirmedAnswer(text)).verdict).toMatch(/skew|race/);
});

describe('the all-clear waits for a confirmation', () => {
  const SAFE = inTransaction('UPDATE items SET stock = stock - 1 WHERE id = 7;');

  test.each([
    ['of the model', SAFE],
    ['of the changed text', withConfirmation(SAFE).replace('= 7', '= 8')],
  ])('%s, and lists the assumptions', async (_, text) => {
    const { answer } = await readText(text, reading);
    expect(answer).toMatchObject({ isClear: false, summary: null, awaitsConfirmation: true });
    expect(answer.assumptions!.join()).toMatch(/unique on id.*stock = 1/);
    expect((await getConfirmedAnswer(text)).isClear).toBe(true);
  });

  test('but a race does not', async () => {
    expect((await readText(LEDGER, reading)).answer.verdict).toBe('Write skew.');
  });
});

describe('SQL that the chosen database rejects', () => {
  const analyze = (text: string, system: string, level: string) =>
    runToEnd(analyzeSql([text], system, level));

  test('gets no all-clear: PostgreSQL locks no rows under an aggregate, as MySQL does', () => {
    const text = inTransaction(
      'SELECT count(*) FROM doctors WHERE on_call = true FOR UPDATE;',
      'UPDATE doctors SET on_call = false WHERE id = 1;',
    );
    expect(analyze(text, 'postgresql-15', 'read-committed').summary).toMatch(/rejects .*aggregate/);
    expect(analyze(text, 'mysql-9', 'read-committed').isClear).toBe(true);
  });

  test('is not given as a fix: DuckDB cannot add a constraint to a table', () => {
    const { setupSql } = analyze(BOOKING, 'duckdb-1.5', 'snapshot').fixes[0]!;
    expect(setupSql).toMatch(/^create unique index \w+ on bookings \(room, day\)$/i);
  });
});
