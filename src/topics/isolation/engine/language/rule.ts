import { type Comparison, createClientScope, isSatisfied } from '../expressions.ts';
import { lowerExpression } from './lower.ts';
import { parseExpression } from './parse.ts';

type Rows = readonly (readonly [key: string, value: number])[];

const NUMERALS = ['no', 'one', 'two', 'three', 'four', 'five'];
const ROW_COUNT_RULE =
  /^(?:there is |there are )?(at most |at least |exactly )?(no|one|two|three|four|five|\d{1,3}) rows? (?:with|where) v *(=|<>|<=|>=|<|>) *(-?\d{1,9})$/i;
const QUANTIFIERS: Readonly<Record<string, Comparison>> = { 'at most ': '<=', 'at least ': '>=' };

/**
 * Parses an invariant over the final rows: `ann + bob >= 1`, or `one row with v = 7`. Throws
 * `ParseError` on any other form.
 */
export function parseRule(text: string): (rows: Rows) => boolean {
  const match = ROW_COUNT_RULE.exec(text.trim());
  if (!match) {
    const expression = lowerExpression(parseExpression(text));
    return (rows) => isSatisfied(expression, createClientScope(Object.fromEntries(rows)));
  }
  const [, quantifier = '', number, sign, to] = match;
  const word = NUMERALS.indexOf(number!.toLowerCase());
  const expectedCount = word < 0 ? Number(number) : word;
  const compares = (left: number, by: Comparison, right: number) =>
    isSatisfied(
      {
        kind: 'pair',
        sign: by,
        left: { kind: 'value', value: left },
        right: { kind: 'value', value: right },
      },
      createClientScope({}),
    );
  return (rows) => {
    const found = rows.filter(([, value]) => compares(value, sign as Comparison, Number(to)));
    return compares(found.length, QUANTIFIERS[quantifier.toLowerCase()] ?? '=', expectedCount);
  };
}
