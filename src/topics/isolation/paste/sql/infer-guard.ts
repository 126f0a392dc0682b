import type { Expression } from '../../engine/expressions.ts';
import type { Query } from '../../engine/statements.ts';
import { listConjuncts, matchEquality } from '../../engine/walk.ts';
import type { VariableTracker } from './variables.ts';

/** Client-side condition that the text does not state, with a clause that describes it. */
export interface InferredGuard {
  readonly condition: Expression;
  readonly description: string;
}

const createComparison = (name: string, sign: '=' | '>=', to: number | boolean): Expression => ({
  kind: 'pair',
  sign,
  left: { kind: 'name', name },
  right: { kind: 'value', value: to },
});

/** Guesses the guard of a write from the read before it; `null` if it seems unconditional. */
export function inferGuard(query: Query, variables: VariableTracker): InferredGuard | null {
  const { lastRead } = variables;
  if (!lastRead || query.kind === 'select' || query.kind === 'lock') return null;
  if (query.kind === 'insert') {
    const isSame =
      lastRead.table === query.table && !lastRead.isAggregate && lastRead.select.limit !== 1;
    const wasLookedUp =
      lastRead.table === query.table &&
      !lastRead.isAggregate &&
      lastRead.fixedColumns.some((column) => column in query.cells);
    if (!isSame && !wasLookedUp) return null;
    if (lastRead.select.order.length > 0) return null;
    return { condition: createComparison('found', '=', 0), description: 'no row was found' };
  }
  if (lastRead.table !== query.table) return null;
  if (lastRead.isAggregate) {
    const isCount = Object.values(query.sets).every(({ kind }) => kind === 'value');
    const { keeps } = lastRead.select;
    if (!isCount || keeps.kind !== 'columns') return null;
    return {
      condition: createComparison(keeps.columns![0]!.name, '>=', 2),
      description: 'there were two or more',
    };
  }
  for (const [column, by] of Object.entries(query.sets)) {
    const binding = variables.findBinding(query.table, column);
    if (binding && by.kind === 'value' && typeof by.value === 'boolean') {
      return {
        condition: createComparison(binding.name, '=', !by.value),
        description: `${binding.name} was ${!by.value}`,
      };
    }
  }
  for (const [column, by] of Object.entries(query.sets)) {
    const binding = variables.findBinding(query.table, column);
    const decrement =
      by.kind === 'pair' && by.sign === '-' && by.right.kind === 'value' ? by.right : null;
    if (binding && decrement && by.kind === 'pair' && by.left.kind === 'name') {
      return {
        condition: {
          kind: 'pair',
          sign: '>=',
          left: { kind: 'name', name: binding.name },
          right: decrement,
        },
        description: `there was enough: ${binding.name} >= ${decrement.value}`,
      };
    }
  }
  // A select that tests more than the key is taken as an existence check.
  const tests = listConjuncts(lastRead.select.where);
  const hasFilter = tests.some((test) => {
    const equality = matchEquality(test);
    return !equality || !lastRead.select.keys || tests.length > 1;
  });
  const testsState = tests.length > 1 || (tests.length === 1 && !matchEquality(tests[0]!));
  if (!hasFilter || !testsState) return null;
  return { condition: createComparison('found', '>=', 1), description: 'a row was found' };
}
