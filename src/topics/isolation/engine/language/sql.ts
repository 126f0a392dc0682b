import { createClientScope, evaluate } from '../expressions.ts';
import type { Cells } from '../values.ts';
import { lowerExpression } from './lower.ts';
import type { Expression, Query, Statement } from './statements.ts';

/** Formats an expression in mini-language syntax. `name` formats each variable. */
export function formatExpression(expression: Expression, name = (text: string) => text): string {
  if (expression.kind === 'number') return String(expression.value ?? 'null');
  if (expression.kind === 'name') return name(expression.name);
  const part = (each: Expression) =>
    each.kind === 'pair' ? `(${formatExpression(each, name)})` : formatExpression(each, name);
  return `${part(expression.left)} ${expression.sign} ${part(expression.right)}`;
}

/**
 * Formats a mini-language query as SQL. Client-side expressions become parameters, `:x + 10`, or
 * their values if `variables` is passed.
 */
export function formatQuery(query: Query, system: string, variables: Cells | null = null): string {
  const formatParameter = (expression: Expression): string =>
    variables
      ? String(evaluate(lowerExpression(expression), createClientScope(variables)) ?? 0)
      : formatExpression(expression, (name) => `:${name}`);
  if (query.kind === 'lock') {
    if (query.name === null) return 'LOCK TABLE t';
    return `SELECT pg_advisory_xact_lock(hashtext('${query.name}'))`;
  }
  if (query.kind === 'insert') {
    return `INSERT INTO t (k, v) VALUES ('${query.key}', ${formatParameter(query.value)})`;
  }
  const { keys, where } = query;
  const quoted = keys?.map((key) => `'${key}'`) ?? [];
  const predicate = [
    ...(keys ? [quoted.length > 1 ? `k IN (${quoted.join(', ')})` : `k = ${quoted[0]}`] : []),
    ...(where ? [`v ${where.sign} ${formatParameter(where.operand)}`] : []),
  ].join(' AND ');
  if (query.kind === 'select') {
    const shared = system.startsWith('mariadb') ? 'LOCK IN SHARE MODE' : 'FOR SHARE';
    const lock = query.lock === null ? '' : query.lock === 'share' ? ` ${shared}` : ' FOR UPDATE';
    return `SELECT k, v FROM t WHERE ${predicate}${lock}`;
  }
  if (query.how === 'delete') return `DELETE FROM t WHERE ${predicate}`;
  const by = formatParameter(query.by);
  const value = query.how === 'add' ? `v + ${/ [<>=-]/.test(by) ? `(${by})` : by}` : by;
  return `UPDATE t SET v = ${value} WHERE ${predicate}`;
}

/** Formats a transaction as SQL to copy. Guards become comments. */
export const formatTransaction = (
  program: readonly (readonly Statement[])[],
  system: string,
): string =>
  ['BEGIN', ...program.flatMap((line) => formatLine(line, system))]
    .map((sql) => `${sql.replace(/^(if .+?): /, '-- $1:\n')};`)
    .join('\n');

/** Formats each statement of a line as SQL, prefixed by its guard. */
export const formatLine = (line: readonly Statement[], system: string): readonly string[] =>
  line.map((statement): string => {
    if (statement.kind === 'guard') {
      return `if ${formatExpression(statement.holds)}: ${formatLine([statement.does], system)[0]}`;
    }
    if (statement.kind === 'commit' || statement.kind === 'rollback') {
      return statement.kind.toUpperCase();
    }
    return formatQuery(statement, system);
  });
