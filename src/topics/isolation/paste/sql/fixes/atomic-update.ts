import type { BinaryOperator, Expression } from '../../../engine/expressions.ts';
import { formatExpression, formatQuery, getQuery } from '../../../engine/format-sql.ts';
import type { Query, Select, UpdateOrDelete } from '../../../engine/statements.ts';
import { listConjuncts, rewriteExpression, walkExpression } from '../../../engine/walk.ts';
import { restoreParameters } from '../parameters.ts';
import type { ProgramLine } from '../program.ts';
import { comparesAmount } from './amounts.ts';
import type { Rewrite, RewriteInput } from './rewrite.ts';

/**
 * Replaces client variables by the columns that they were read from; `null` if one has no column.
 */
const toColumnExpression = (
  expression: Expression,
  columns: ReadonlyMap<string, string>,
): Expression | null => {
  let isResolved = true;
  const rewritten = rewriteExpression(expression, (part) => {
    if (part.kind === 'given') {
      const inlined = toColumnExpression(part.by, columns);
      if (!inlined) isResolved = false;
      return inlined ?? part;
    }
    if (part.kind !== 'name') return undefined;
    const column = columns.get(part.name);
    if (column) return { kind: 'name', name: column };
    isResolved = false;
    return part;
  });
  return isResolved ? rewritten : null;
};

const isSameRow = (select: Select, change: UpdateOrDelete): boolean =>
  select.table === change.table &&
  (select.keys ? JSON.stringify(select.keys) === JSON.stringify(change.keys) : false);

/** Maps variables to columns, for earlier reads of the row that is updated. */
function mapVariablesToColumns(
  change: UpdateOrDelete,
  earlierQueries: readonly Query[],
): ReadonlyMap<string, string> {
  const columns = new Map<string, string>();
  for (const query of earlierQueries) {
    if (query.kind !== 'select' || !isSameRow(query, change) || query.keeps.kind !== 'columns')
      continue;
    if (!query.keeps.columns)
      for (const column of Object.keys(change.sets)) columns.set(column, column);
    for (const { name, by } of query.keeps.columns ?? []) {
      const [only, ...more] = [...walkExpression(by)].filter(({ kind }) => kind === 'name');
      if (only?.kind === 'name' && more.length === 0) columns.set(name, only.name);
    }
  }
  return columns;
}

const and = (left: Expression | null, right: Expression): Expression =>
  left ? { kind: 'pair', sign: 'and', left, right } : right;

const OPPOSITE: Readonly<Partial<Record<BinaryOperator, BinaryOperator>>> = {
  '<': '>=',
  '>=': '<',
  '>': '<=',
  '<=': '>',
  '=': '<>',
  '<>': '=',
};
function not(operand: Expression): Expression {
  const sign = operand.kind === 'pair' ? OPPOSITE[operand.sign] : undefined;
  return sign ? ({ ...operand, sign } as Expression) : { kind: 'call', name: 'not', of: [operand] };
}
const compareAffectedRows = (sign: '=' | '>=', to: number): Expression => ({
  kind: 'pair',
  sign,
  left: { kind: 'name', name: 'changed' },
  right: { kind: 'value', value: to },
});

/** Returns the condition of a guarded ROLLBACK. Its negation guards the following lines. */
const getRollbackGuard = ({ statements: [only] }: ProgramLine): Expression | null =>
  only?.kind === 'guard' && only.does.kind === 'rollback' ? only.holds : null;

/**
 * Moves client-side arithmetic and guards into the UPDATE, so that it needs no prior read. `atomic`
 * handles computed values and amounts, `changed` other guards. Returns `null` if nothing applies.
 */
export function mergeReadIntoUpdate(
  { lines }: RewriteInput,
  id: 'atomic' | 'changed',
): Rewrite | null {
  let hasChanged = false;
  const rewritten = lines.map((txnLines) => {
    const earlierQueries: Query[] = [];
    const movedGuards = new Set<string>();
    let continueGuard: Expression | null = null;
    const next = txnLines.flatMap((line): readonly ProgramLine[] => {
      const rollbackGuard = getRollbackGuard(line);
      if (rollbackGuard) {
        continueGuard = not(rollbackGuard);
        return [line];
      }
      const only = line.statements.at(-1)!;
      earlierQueries.push(...line.statements.flatMap((each) => getQuery(each) ?? []));
      const query = getQuery(only);
      if (only.kind === 'guard' && movedGuards.has(formatExpression(only.holds))) {
        return [{ ...line, statements: [{ ...only, holds: compareAffectedRows('>=', 1) }] }];
      }
      if (query?.kind !== 'change') return [line];
      const guard = only.kind === 'guard' ? only.holds : continueGuard;
      const change = rewriteUpdate(query, guard, earlierQueries, id);
      if (!change) return [line];
      hasChanged = true;
      if (guard) movedGuards.add(formatExpression(guard));
      return [
        {
          ...line,
          statements: [change],
          text: restoreParameters(
            formatQuery(change),
            txnLines.map(({ text }) => text),
          ),
        },
      ];
    });
    return dropUnusedReads(
      next.filter((line) => !(hasChanged && continueGuard && getRollbackGuard(line))),
    );
  });
  return hasChanged ? { lines: rewritten } : null;
}

function rewriteUpdate(
  query: UpdateOrDelete,
  guard: Expression | null,
  earlierQueries: readonly Query[],
  id: 'atomic' | 'changed',
): UpdateOrDelete | null {
  const columns = mapVariablesToColumns(query, earlierQueries);
  const isComputed = Object.values(query.sets).some((to) =>
    [...walkExpression(to)].some(({ kind }) => kind === 'given'),
  );
  const isAtomic = isComputed || (guard !== null && comparesAmount(guard));
  if ((id === 'atomic') !== isAtomic || (!isAtomic && !guard)) return null;
  const sets: Record<string, Expression> = {};
  for (const [column, to] of Object.entries(query.sets)) {
    const inlined = inlineParameters(to, columns);
    if (!inlined) return null;
    sets[column] = inlined;
  }
  const holds = guard && guardToPredicate(guard, columns, earlierQueries, query);
  if (guard && !holds) return null;
  // Drop optimistic comparisons with values read earlier.
  const kept = listConjuncts(query.where).filter(
    (test) =>
      !(
        test.kind === 'pair' &&
        test.right.kind === 'given' &&
        toColumnExpression(test.right.by, columns)
      ),
  );
  const where = [...kept, ...(holds ? [holds] : [])].reduce<Expression | null>(and, null);
  return { ...query, sets, where };
}

function inlineParameters(to: Expression, columns: ReadonlyMap<string, string>): Expression | null {
  let isResolved = true;
  const rewritten = rewriteExpression(to, (part) => {
    if (part.kind !== 'given') return undefined;
    const inlined = toColumnExpression(part.by, columns);
    if (!inlined) isResolved = false;
    return inlined ?? part;
  });
  return isResolved ? rewritten : null;
}

/** Converts a guard to a WHERE predicate. “A row was found” becomes the select's predicate. */
function guardToPredicate(
  guard: Expression,
  columns: ReadonlyMap<string, string>,
  earlierQueries: readonly Query[],
  change: UpdateOrDelete,
): Expression | null {
  const inlined = toColumnExpression(guard, columns);
  if (inlined) return inlined;
  const isFound =
    guard.kind === 'pair' &&
    guard.left.kind === 'name' &&
    guard.left.name === 'found' &&
    guard.sign === '>=';
  const select = earlierQueries.findLast((query): query is Select => query.kind === 'select');
  if (!isFound || !select || !isSameRow(select, change)) return null;
  const tests = listConjuncts(select.where).filter(
    (test) =>
      !listConjuncts(change.where).some(
        (each) => formatExpression(each) === formatExpression(test),
      ),
  );
  return tests.reduce<Expression | null>((all, test) => and(all, test), null);
}

/** Removes plain selects whose results are not used. */
function dropUnusedReads(lines: readonly ProgramLine[]): readonly ProgramLine[] {
  const used = new Set(
    lines.flatMap(({ statements }) =>
      statements.flatMap((statement) => {
        const query = getQuery(statement);
        const expressions =
          query && query.kind === 'change'
            ? [...Object.values(query.sets), ...listConjuncts(query.where)]
            : query?.kind === 'insert'
              ? Object.values(query.cells)
              : [];
        const guards = statement.kind === 'guard' ? [...walkExpression(statement.holds)] : [];
        return [
          ...expressions.flatMap((each) =>
            [...walkExpression(each)].flatMap((part) =>
              part.kind === 'given' ? [...walkExpression(part.by)] : [],
            ),
          ),
          ...guards,
        ].flatMap((part) => (part.kind === 'name' ? [part.name] : []));
      }),
    ),
  );
  return lines.filter(({ statements }) => {
    const [query, ...more] = statements.map(getQuery);
    if (query?.kind !== 'select' || more.length > 0 || query.lock || query.keeps.kind !== 'columns')
      return true;
    const names = query.keeps.columns?.map(({ name }) => name) ?? [...used];
    return used.has('found') || names.some((name) => used.has(name));
  });
}
