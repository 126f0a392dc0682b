import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { judged } from '../answer.ts';
import { type Copied, toCopy } from './to-copy.ts';

const PAYMENT = `begin;
select balance from accounts where id = $1;
-- if balance >= 100:
update accounts set balance = balance - 100 where id = $1;
commit;`;
const SIGNUP = `begin;
select count(*) from signups where course = 6;
-- if count < 30
insert into signups (course, person) values (6, 412);
commit;`;
const LOG = `LOG:  statement: BEGIN
LOG:  execute <unnamed>: SELECT balance FROM accounts WHERE id = $1
DETAIL:  parameters: $1 = '5512'
LOG:  execute <unnamed>: UPDATE accounts SET balance = balance - $1 WHERE id = $2
DETAIL:  parameters: $1 = '100', $2 = '5512'
LOG:  statement: COMMIT`;

const copied = (text: string, system: string, level: string): Readonly<Record<string, Copied>> => {
  const { cures, reading } = runToEnd(judged([text], system, level));
  return Object.fromEntries(cures.map((cure) => [cure.id, toCopy(cure, reading.lines)]));
};

test('SQL to copy comes with its place', () => {
  const { atomic, level, ...others } = copied(PAYMENT, 'postgresql-15', 'read-committed');
  expect(atomic).toEqual({
    where: 'Instead of lines 2 to 4',
    sql: 'UPDATE accounts SET balance = balance - 100 WHERE id = :id and balance >= 100;',
  });
  expect(others['for-update']).toEqual({
    where: 'Instead of line 2',
    sql: 'select balance from accounts where id = $1 FOR UPDATE;',
  });
  expect(level).toEqual({
    where: 'Instead of BEGIN',
    sql: 'begin isolation level serializable;',
  });
});

test('of a log, a program gets its parameters back', () => {
  const { atomic } = copied(LOG, 'postgresql-15', 'read-committed');
  expect(atomic!.sql).toBe(
    'UPDATE accounts SET balance = balance - :amount WHERE id = :id and balance >= :amount;',
  );
});

test('what is sent only if a row was changed is copied with that condition', () => {
  const coupon = `begin;
select used, most from coupons where code = 'A';
-- if used < most:
update coupons set used = used + 1 where code = 'A';
insert into orders (customer, coupon) values (81, 'A');
commit;`;
  expect(copied(coupon, 'mysql-9', 'repeatable-read').atomic).toEqual({
    where: 'Instead of lines 2 to 5',
    sql: `UPDATE coupons SET used = used + 1 WHERE code = 'A' and used < most;
-- in your program, only if a row was changed:
insert into orders (customer, coupon) values (81, 'A');`,
  });
});

test('where no column names a common row, both lock a name', () => {
  const parent = (text: string, system: string, level: string) =>
    copied(text, system, level)['parent-row']!.sql;
  expect(parent(SIGNUP, 'postgresql-15', 'read-committed')).toBe(
    "SELECT pg_advisory_xact_lock(hashtext('signups'));",
  );
  expect(parent(SIGNUP, 'mysql-9', 'repeatable-read')).toBe("SELECT GET_LOCK('signups', 10);");
  const course = SIGNUP.replaceAll('course', 'course_id');
  expect(parent(course, 'mysql-9', 'repeatable-read')).toBe(
    'SELECT id FROM courses WHERE id = 6 FOR UPDATE;',
  );
});

/** Texts as people paste them, beside the repository. */
const FOLDER = join(import.meta.dirname, '../../../../../../shared/data/pastes/sql');
const cases = existsSync(FOLDER)
  ? readdirSync(FOLDER).filter((name) => name.endsWith('.json') && !name.startsWith('beyond'))
  : [];

const PLACE = /^(Instead of|Before) lines? (\d+)(?: to (\d+))?$/;
/** A text with SQL where it is said to go; `null` where that is in several places. */
function changed(text: string, { where, sql }: Copied): string | null {
  const [, how, from, to = from] = PLACE.exec(where) ?? [];
  if (!from) return null;
  const lines = text.split('\n');
  const gone = how === 'Before' ? 0 : Number(to) - Number(from) + 1;
  return lines.toSpliced(Number(from) - 1, gone, sql).join('\n');
}

describe('a text into which the first cure was copied is right', () => {
  test.skipIf(cases.length > 0)('skipped: the texts are not beside this repository', () => {});
  test.each(cases)('%s', (name) => {
    const { id, system } = JSON.parse(readFileSync(join(FOLDER, name), 'utf8'));
    const text = readFileSync(join(FOLDER, `${id}.txt`), 'utf8');
    const level = system.startsWith('postgresql') ? 'read-committed' : 'repeatable-read';
    const { cures, reading } = runToEnd(judged([text], system, level));
    const next = cures[0] ? changed(text, toCopy(cures[0], reading.lines)) : null;
    if (next) expect(runToEnd(judged([next], system, level)), next).toMatchObject({ harmed: 0 });
  });
});
