import { expect, test } from 'vitest';
import { parseCondition } from '../paste/sql/translate.ts';
import { formatExpression } from './format-sql.ts';

// Parentheses as PostgreSQL's operator precedence requires them (manual, section 4.1.6).
test.each([
  'not (a = 1 or b = 2)',
  'not (a >= 1 and a <= 2)',
  'not a = 1 and b = 2',
  '(not a) = b',
  '(a or b) is null',
  '(a and b) is not null',
  '(a is null) = b',
  '(a = b) in (true, false)',
  '(a < b) = c',
  'a - (b - c) > 0',
  '(a + b) % 2 = 0',
  'a * (b % 2) = 0',
  'a * (b / 2) = 0',
  'a + b * c > 0',
])('%s keeps its grouping', (sql) => {
  expect(formatExpression(parseCondition(sql)!)).toBe(sql);
});

test('a compound client expression keeps its grouping', () => {
  const right = { kind: 'given', by: parseCondition('price + fee')! } as const;
  const left = { kind: 'name', name: 'balance' } as const;
  expect(formatExpression({ kind: 'pair', sign: '-', left, right })).toBe(
    'balance - (:price + :fee)',
  );
});
