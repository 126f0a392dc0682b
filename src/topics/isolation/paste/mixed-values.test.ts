import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { withCorrections } from '#paste/corrections.ts';
import { ParseError } from '../engine/language/parse.ts';
import { readSql } from './sql/compile.ts';
import { runVariants } from './sql/explore.ts';
import { getConfirmedAnswer, inTransaction } from './testing/answers.ts';

const KEY_LITERAL = /(?<=\bwhere\b[^;\n]*(?:id|code|name|key)["`]? ?= ?)(?:\d+\b|'[^']*')/gi;
const RACES = ['anomaly', 'autocommit', 'deadlock', 'error'];

function listRaces(text: string): readonly string[] {
  try {
    const runs = runToEnd(runVariants(readSql([text], 'postgresql-15', 'read-committed')));
    return RACES.filter((race) => runs.some(({ finding }) => finding === race));
  } catch (error) {
    if (error instanceof ParseError) return [];
    throw error;
  }
}

const racyTexts = globSync(`${import.meta.dirname}/testing/*/*.txt`)
  .map((file) => ({ name: basename(file), text: readFileSync(file, 'utf8') }))
  .filter(({ text }) => text.match(KEY_LITERAL))
  .map((each) => ({ ...each, race: listRaces(each.text)[0] }))
  .filter(({ race }) => race);

test('many stored texts have a race and a literal key', () => {
  expect(racyTexts.length).toBeGreaterThan(20);
});

test.each(racyTexts)('$name keeps its race if a key becomes a parameter', ({ text, race }) => {
  for (const { 0: literal, index } of text.matchAll(KEY_LITERAL)) {
    const changed = `${text.slice(0, index)}:wanted${text.slice(index + literal.length)}`;
    expect(listRaces(changed), changed).toContain(race);
  }
});

const readAndWrite = (read: string, write: string): string =>
  inTransaction(
    `SELECT seats FROM shows WHERE ${read};`,
    `UPDATE shows SET seats = $1 WHERE ${write};`,
  );
const increment = (id: string): string => `UPDATE shows SET sold = sold + 1 WHERE id = ${id};`;

test.each([
  ['id = 58', 'id = $2'],
  ['id = $1', 'id = 58'],
  ["code = 'late'", 'code = $2'],
  ['hall = 3 AND day = 58', 'hall = $2 AND day = $3'],
])('a read of %s and a write of %s can lose an update', async (read, write) => {
  const { verdict, advice } = await getConfirmedAnswer(readAndWrite(read, write));
  expect(verdict).toMatch(/^Lost update/);
  expect(advice.join()).toContain('FOR UPDATE');
});

test.each([
  [
    'differ from a locked literal',
    [
      inTransaction(
        'SELECT title FROM shows WHERE id = 1 FOR UPDATE;',
        'SELECT seats FROM shows WHERE id = :id;',
        'UPDATE shows SET seats = :seats WHERE id = :id;',
      ),
      inTransaction('UPDATE shows SET seats = seats + 5 WHERE id = :id;'),
    ].join('\n'),
    /^Lost update/,
  ],
  [
    'equal another literal in each transaction',
    ['58', '70'].map((id) => inTransaction(increment(id), increment('$1'))).join('\n'),
    /deadlock/i,
  ],
  [
    'be inserted where a literal was looked up',
    inTransaction(
      "SELECT count(*) FROM guests WHERE email = 'a@example.org';",
      '-- if count = 0:',
      'INSERT INTO guests (email) VALUES ($1);',
    ),
    /^Check-then-insert/,
  ],
  ['name a second row to lock', inTransaction(increment('58'), increment('$1')), /deadlock/],
  [
    'name a second row beside another parameter',
    inTransaction(increment('58'), increment(':id'), 'INSERT INTO notes (body) VALUES (:body);'),
    /deadlock/,
  ],
  [
    'equal a literal inside a function',
    inTransaction(
      "SELECT count(*) FROM guests WHERE lower(email) = lower('a@example.org');",
      '-- if count = 0:',
      'INSERT INTO guests (email) VALUES ($1);',
    ),
    /^Check-then-insert|^Write skew/,
  ],
])('a parameter can %s', async (_, text, verdict) => {
  expect((await getConfirmedAnswer(text)).verdict).toMatch(verdict);
});

test.each([
  ['BETWEEN 10 AND 20', '$1'],
  ['BETWEEN $1 AND $2', '15'],
])('a range %s may contain the inserted %s', async (range, day) => {
  const text = inTransaction(
    `SELECT count(*) FROM visits WHERE day ${range};`,
    '-- if count = 0:',
    `INSERT INTO visits (day) VALUES (${day});`,
  );
  expect((await getConfirmedAnswer(text)).isClear).toBe(false);
});

test('a text with too many combinations of values gets no all-clear', async () => {
  const text = inTransaction(
    'SELECT title FROM shows WHERE a IN (5, 6) AND b IN (5, 6) AND c IN (5, 6);',
    'UPDATE shows SET sold = sold + 1 WHERE a = $1 AND b = $2 AND c = $3;',
  );
  expect((await getConfirmedAnswer(text)).isClear).toBe(false);
});

test('a lock, or a parameter that is known to differ, prevents the lost update', async () => {
  const locked = readAndWrite('id = 58 FOR UPDATE', 'id = $2');
  const other = withCorrections(readAndWrite('id = 58', 'id = $2'), { 'parameter id': '3, 4' });
  for (const text of [locked, other])
    expect((await getConfirmedAnswer(text)).facts['go wrong']).toBe(0);
});
