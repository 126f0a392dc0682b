import { expect, test } from 'vitest';
import { runToEnd } from '../../../lab/slices.ts';
import { Misread } from '../engine/language/parse.ts';
import { begin } from '../engine/play.ts';
import { readingOf } from './reading.ts';

const BOOKING = `begin;
select id from bookings where slot = 7;
-- if there is none:
insert into bookings (id, slot) values ('b', 7);
commit;`;
const WHOLE = [
  BOOKING,
  `begin; select sum(balance) from accounts where owner = 'ann' and kind in ('a', 'b');
  -- if there is enough:
  update accounts set balance = balance - 100 where owner = 'ann' and kind = 'a' and balance > 3;
  delete from \`holds\` where id = \${hold.id}; IF NOT FOUND THEN rollback; END IF; /* ; ' */ commit`,
];
const read = (texts: readonly string[]) =>
  runToEnd(readingOf(texts, 'postgresql-15', 'read-committed'));

test('whatever is half typed or torn is read so that it can be played, or refused in words', () => {
  const torn = WHOLE.flatMap((text) =>
    Array.from({ length: Math.floor(text.length / 23) }, (_, part) => 23 * part).flatMap((at) => [
      text.slice(0, at),
      text.slice(at),
      `${text.slice(0, at)}${text.slice(at + 1 + ((at * 7) % 23))}`,
      `${text.slice(0, at)}${`'"\`;-(,)=$:\n`[at % 12]}${text.slice(at)}`,
    ]),
  );
  let played = 0;
  for (const text of torn) {
    try {
      begin(read([text, BOOKING]).config);
      played += 1;
    } catch (error) {
      expect(error, text).toBeInstanceOf(Misread);
    }
  }
  expect(played).toBeGreaterThan(20);
});

test('a long text is refused or read at once', () => {
  const long = ['(', 'select ', "'", 'a and ', 'where x = 1 and (', '-- if\n', ';'];
  for (const part of long) {
    const from = performance.now();
    expect(() => read([`select 1 from a where ${part.repeat(301)}`, BOOKING])).toThrow(Misread);
    expect(performance.now() - from, part).toBeLessThan(2_000);
  }
});

test.each([
  ['select a from x where id = 1;\n', /more than 41 statements/],
  ['begin;\nselect a from x where id = 1;\ncommit;\n', /more than two transactions/],
  ['select a from x where id = 1;\n'.repeat(7), /12,870 orders/],
])('a transaction that is too long is refused at once: %#', (part, message) => {
  const from = performance.now();
  const times = part.length > 100 ? 1 : 2_000;
  expect(() => read([part.repeat(times)])).toThrow(message);
  expect(performance.now() - from).toBeLessThan(2_000);
});
