import { expect, test } from 'vitest';
import { runToEnd } from '../../../lab/slices.ts';
import { everyOrder, tallyOf } from '../engine/orders.ts';
import { readingOf } from './reading.ts';
import { ruleIn } from './rule.ts';

const PAYMENT = `begin;
select balance from accounts where id = 5;
-- if balance >= 100:
update accounts set balance = balance - 100 where id = 5;
commit;`;
const SIGNUP = `begin;
select count(*) from signups where course = 6;
-- if count < 30
insert into signups (course, person) values (6, 412);
commit;`;

const broken = (text: string, rule: string): number => {
  const { config } = runToEnd(readingOf([text], 'postgresql-15', 'read-committed'));
  const script = { ...config.script!, rule: ruleIn(rule, config.script!) };
  return tallyOf(runToEnd(everyOrder({ ...config, script }))).wrong.state;
};

// Two payments of 100 from 100, and two people for the last of 30 places.
test.each([
  [PAYMENT, 'balance >= 0', 18],
  [PAYMENT, 'balance >= -100', 0],
  [PAYMENT, 'sum(balance) >= 0', 18],
  [SIGNUP, 'count(*) <= 30', 18],
  [SIGNUP, 'count(*) <= 31', 0],
])('of %s, “%s” is broken in %i orders', (text, rule, orders) => {
  expect(broken(text, rule)).toBe(orders);
});

test('a rule about something else is refused', () => {
  expect(() => broken(PAYMENT, 'stock >= 0')).toThrow('No table of these has stock.');
  expect(() => broken(PAYMENT, 'nobody is poor')).toThrow('A rule is written as balance >= 0');
});
