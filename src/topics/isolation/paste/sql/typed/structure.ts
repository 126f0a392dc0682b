import { astVisitor, type Expr, type Statement } from 'pgsql-ast-parser';
import { AGGREGATES } from '../operators.ts';
import { ALL, type Difference, DUCKDB, MYSQL, POSTGRESQL } from './dialect-rules.ts';

/* Differences between the databases that show only in a statement's syntax tree. */

/** Least and greatest number of arguments. Any other function has one. */
const ARITIES: Readonly<Record<string, readonly [number, number]>> = {
  coalesce: [2, Infinity],
  greatest: [2, Infinity],
  least: [2, Infinity],
  ifnull: [2, 2],
  round: [1, 2],
};

const isAggregate = (expr: Expr): boolean =>
  expr.type === 'call' && AGGREGATES.includes(expr.function.name.toLowerCase());

/** Lists the parts of expressions that belong to their own query, and not to a subquery. */
function listParts(...roots: readonly (Expr | null | undefined)[]): readonly Expr[] {
  const parts: Expr[] = [];
  const visitor = astVisitor((self) => ({
    expr(expr) {
      if (!expr) return;
      parts.push(expr);
      if (expr.type !== 'select') self.super().expr(expr);
    },
  }));
  for (const root of roots) if (root) visitor.expr(root);
  return parts;
}

function* checkExpressions(parts: readonly Expr[]): Generator<Difference> {
  for (const part of parts) {
    if (part.type === 'select') {
      const isCompared = !parts.some(
        (each) => each.type === 'call' && /^exists$/i.test(each.function.name),
      );
      const [first, second] = part.columns ?? [];
      if (isCompared && (second || (first?.expr.type === 'ref' && first.expr.name === '*')))
        yield { name: 'a subquery with * or several columns', unsimulatedOn: ALL };
    } else if (part.type === 'binary' && part.op === '%') {
      if (part.right.type !== 'integer' || part.right.value === 0)
        yield { name: '% by anything but a positive integer', unsimulatedOn: ALL };
    } else if (part.type === 'call') {
      const name = part.function.name.toLowerCase();
      const [least, most] = ARITIES[name] ?? [1, 1];
      const hasStar = part.args.some((each) => each.type === 'ref' && each.name === '*');
      if (name === 'number' || (hasStar && name !== 'count'))
        yield { name: `${name}(${hasStar ? '*' : '…'})`, rejectedBy: ALL };
      if (part.args.length < least || part.args.length > most)
        yield { name: `${name} with this number of arguments`, unsimulatedOn: ALL };
      if (isAggregate(part) && listParts(...part.args).some(isAggregate))
        yield { name: 'an aggregate inside another', rejectedBy: ALL };
    }
  }
}

/** Checks expressions that are evaluated on single rows. */
function* checkRowExpressions(
  ...roots: readonly (Expr | null | undefined)[]
): Generator<Difference> {
  const parts = listParts(...roots);
  if (parts.some(isAggregate))
    yield { name: 'an aggregate outside a select list', rejectedBy: ALL };
  yield* checkExpressions(parts);
}

function* checkSelect(select: Extract<Statement, { type: 'select' }>): Generator<Difference> {
  const parts = listParts(...(select.columns ?? []).map(({ expr }) => expr));
  if (parts.some(isAggregate) && select.for)
    yield {
      name: 'a row lock in a query with an aggregate',
      rejectedBy: [POSTGRESQL],
      advice: 'Leave out the aggregate; “found” counts the rows.',
    };
  if (parts.some(isAggregate) && select.orderBy)
    yield { name: 'ORDER BY a column with an aggregate', rejectedBy: [POSTGRESQL, DUCKDB] };
  yield* checkExpressions(parts);
  yield* checkRowExpressions(select.where);
}

function* checkWrite(statement: Statement): Generator<Difference> {
  const action = statement.type === 'insert' ? statement.onConflict?.do : undefined;
  const upsert = typeof action === 'object' ? action.sets : [];
  const sets = statement.type === 'update' ? statement.sets : upsert;
  const assigned = sets.map(({ value }) => value);
  const inserted = statement.type === 'insert' ? (statement.columns ?? []) : [];
  for (const columns of [inserted, sets.map(({ column }) => column)])
    if (new Set(columns.map(({ name }) => name)).size < columns.length)
      yield { name: 'writing a column twice', unsimulatedOn: ALL };
  if (listParts(...upsert.map(({ value }) => value)).some((e) => e.type === 'ref' && !e.table))
    yield {
      name: 'a column without its table in DO UPDATE as ambiguous',
      rejectedBy: [POSTGRESQL],
      advice: 'Put the table’s name or “excluded” before it.',
    };
  yield* checkRowExpressions(...assigned, 'where' in statement ? statement.where : null);
  if (statement.type !== 'insert') return;
  const { insert } = statement;
  const values = insert.type === 'values' ? insert.values.flat() : [];
  yield* checkRowExpressions(...values);
  const selected = insert.type === 'select' ? (insert.columns ?? []).map(({ expr }) => expr) : [];
  const sources = listParts(...values, ...selected, insert.type === 'select' ? insert.where : null);
  if (sources.some(({ type }) => type === 'ref'))
    yield { name: 'a column among the inserted values', unsimulatedOn: ALL };
}

/** Returns the table that MySQL forbids a statement's subqueries to read; `null` if there is none. */
function getTarget(statement: Statement): string | null {
  if (statement.type === 'update') return statement.table.name;
  if (statement.type === 'delete') return statement.from.name;
  return statement.type === 'insert' && statement.insert.type === 'values'
    ? statement.into.name
    : null;
}

export function listStructureDifferences(statement: Statement): readonly Difference[] {
  const found = statement.type === 'select' ? [] : [...checkWrite(statement)];
  const target = getTarget(statement);
  astVisitor((self) => ({
    selection(select) {
      found.push(...checkSelect(select));
      if (select.from?.some((from) => from.type === 'table' && from.name.name === target))
        found.push({
          name: 'a subquery on the table that is being written (error 1093)',
          rejectedBy: [MYSQL],
        });
      self.super().selection(select);
    },
  })).statement(statement);
  return found;
}
