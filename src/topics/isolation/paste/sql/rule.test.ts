import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { runAllInterleavings, tallyOutcomes } from '../../engine/interleavings.ts';
import { compileSql } from './compile.ts';
import { findSqlFixes } from './fixes/find-fixes.ts';
import { parseSqlRule } from './rule.ts';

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

const countViolations = (text: string, rule: string): number => {
  const { config } = runToEnd(compileSql([text], 'postgresql-15', 'read-committed'));
  const script = { ...config.script!, rule: parseSqlRule(rule, config.script!) };
  return tallyOutcomes(runToEnd(runAllInterleavings({ ...config, script }))).wrong.state;
};

// Two payments of 100 from 100, and two people for the last of 30 places.
test.each([
  [PAYMENT, 'balance >= 0', 18],
  [PAYMENT, 'balance >= -100', 0],
  [PAYMENT, 'sum(balance) >= 0', 18],
  [SIGNUP, 'count(*) <= 30', 18],
  [SIGNUP, 'count(*) <= 31', 0],
])('in %s, “%s” is violated in %i interleavings', (text, rule, orders) => {
  expect(countViolations(text, rule)).toBe(orders);
});

test('an invariant with unknown columns or invalid syntax is rejected', () => {
  expect(() => countViolations(PAYMENT, 'stock >= 0')).toThrow('No table of these has stock.');
  expect(() => countViolations(PAYMENT, 'nobody is poor')).toThrow(
    'A rule is written as balance >= 0',
  );
});

test('fixes are verified against the invariant', () => {
  const findFixIds = (rule: string) => {
    const { config } = runToEnd(compileSql([PAYMENT], 'postgresql-15', 'read-committed'));
    const script = { ...config.script!, rule: parseSqlRule(rule, config.script!) };
    const fixes = runToEnd(findSqlFixes({ ...config, script }, ({ wrong }) => wrong.state > 0));
    return fixes.map(({ id }) => id);
  };
  expect(findFixIds('balance >= 0')).toContain('for-update');
  // One payment alone leaves 0, so no lock can help.
  expect(findFixIds('balance >= 50')).toEqual([]);
});
