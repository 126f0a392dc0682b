import { expect, test } from 'vitest';
import { applyOperator } from './values.ts';

test.each([
  ['9007199254740993', '+', 2, '9007199254740995'],
  ['9007199254740993', '*', 10, '90071992547409930'],
  ['90071992547409930', '/', 10, '9007199254740993'],
  ['9007199254740993', '%', 10, 3],
  ['9007199254740993', '-', '9007199254740983', 10],
  ['9007199254740993', '/', 0, null],
  ['9007199254740993', '%', 0, null],
  ['1000000000000000', '*', 0.5, 500000000000000],
] as const)('large integers: %s %s %s is %s', (left, operator, right, expected) => {
  expect(applyOperator(operator, left, right)).toBe(expected);
});
