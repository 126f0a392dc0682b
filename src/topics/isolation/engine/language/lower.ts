import type { Expression } from '../expressions.ts';
import type * as engine from '../statements.ts';
import type * as mini from './statements.ts';

/** The mini-language's only table: each row has a key `k` and a number `v`. */
export const MINI_TABLE: engine.Table = { name: '', key: ['k'] };

/** Converts a mini-language expression to an engine expression. */
export function lowerExpression(expression: mini.Expression): Expression {
  if (expression.kind === 'number') return { kind: 'value', value: expression.value };
  if (expression.kind === 'name') return expression;
  const { sign, left, right } = expression;
  return { kind: 'pair', sign, left: lowerExpression(left), right: lowerExpression(right) };
}

const lowerParameter = (by: mini.Expression): Expression => ({
  kind: 'given',
  by: lowerExpression(by),
});
/** Casts to a number, since rows hold only numbers. */
const lowerNumber = (by: mini.Expression): Expression => ({
  kind: 'call',
  name: 'number',
  of: [lowerParameter(by)],
});
const VALUE_COLUMN: Expression = { kind: 'name', name: 'v' };

const lowerKey = (key: string): engine.Key => [{ kind: 'value', value: key }];

const lowerRowFilter = ({ keys, where }: Pick<mini.Select, 'keys' | 'where'>) => ({
  table: MINI_TABLE.name,
  keys: keys?.map(lowerKey) ?? null,
  where:
    where &&
    ({
      kind: 'pair',
      sign: where.sign,
      left: VALUE_COLUMN,
      right: lowerParameter(where.operand),
    } as const),
});

const ASSIGNMENTS: Readonly<
  Record<mini.UpdateOrDelete['how'], (by: mini.Expression) => engine.UpdateOrDelete['sets']>
> = {
  set: (by) => ({ v: lowerNumber(by) }),
  add: (by) => ({ v: { kind: 'pair', sign: '+', left: VALUE_COLUMN, right: lowerNumber(by) } }),
  delete: () => ({}),
};

/** Converts a mini-language statement to an engine statement. */
export function lowerStatement(statement: mini.Statement): engine.Statement {
  switch (statement.kind) {
    case 'guard':
      return {
        kind: 'guard',
        holds: lowerExpression(statement.holds),
        does: lowerStatement(statement.does),
      };
    case 'select':
      return {
        kind: 'select',
        ...lowerRowFilter(statement),
        lock: statement.lock,
        ifLocked: 'wait',
        keeps: { kind: statement.keys ? 'values' : 'sums' },
        order: [],
        limit: null,
      };
    case 'change': {
      const how = statement.how === 'delete' ? 'delete' : 'update';
      return {
        kind: 'change',
        ...lowerRowFilter(statement),
        how,
        sets: ASSIGNMENTS[statement.how](statement.by),
      };
    }
    case 'insert':
      return {
        kind: 'insert',
        table: MINI_TABLE.name,
        key: lowerKey(statement.key),
        cells: { v: lowerNumber(statement.value) },
        where: null,
        ifThere: 'fail',
      };
    case 'lock':
      return {
        kind: 'lock',
        table: statement.name === null ? MINI_TABLE.name : null,
        name: statement.name,
      };
    default:
      return statement;
  }
}
