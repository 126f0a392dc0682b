import { type Comparison, type Expression, isSatisfied, type Scope } from './expressions.ts';
import type { Cells } from './values.ts';

/** Index interval that contains all rows that can match a predicate. */
export interface IndexRange {
  has(row: Cells): boolean;
  /** Whether the row lies beyond the upper bound. */
  endsBefore(row: Cells): boolean;
}

type Bound = Extract<Expression, { kind: 'pair' }>;

/** Upper bound that each operator implies. */
const UPPER_BOUND_OPERATORS: Partial<Readonly<Record<Comparison, Comparison>>> = {
  '=': '<=',
  '<': '<',
  '<=': '<=',
};

function listBounds(where: Expression | null, column: string): readonly Bound[] {
  if (where?.kind !== 'pair') return [];
  const { sign, left, right } = where;
  if (sign === 'and') return [left, right].flatMap((each) => listBounds(each, column));
  const isFixed = right.kind === 'value' || right.kind === 'given';
  const isBound = left.kind === 'name' && left.name === column && isFixed;
  return isBound && /^(=|[<>]=?)$/.test(sign) ? [where] : [];
}

/** Derives a range on an index's first column from a predicate; `null` if it sets no bound. */
export function getIndexRange(
  where: Expression | null,
  column: string,
  scope: Scope,
): IndexRange | null {
  const bounds = listBounds(where, column);
  if (bounds.length === 0) return null;
  const upper = bounds.flatMap((bound) => {
    const sign = UPPER_BOUND_OPERATORS[bound.sign as Comparison];
    return sign ? [{ ...bound, sign }] : [];
  });
  const isWithin = (all: readonly Bound[], bindings: Cells) =>
    all.every((bound) => isSatisfied(bound, { ...scope, bindings }));
  return {
    has: (row) => isWithin(bounds, row),
    endsBefore: (row) => !isWithin(upper, row),
  };
}
