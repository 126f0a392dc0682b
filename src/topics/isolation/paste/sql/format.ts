import { formatExpression, formatQuery, getQuery } from '../../engine/format-sql.ts';
import type { Config } from '../../engine/scheduler.ts';
import type { Statement } from '../../engine/statements.ts';
import { parameterizeReadValues } from './parameters.ts';

const GUARD_PHRASES: Readonly<Record<string, string>> = {
  'changed >= 1': 'a row was changed',
  'changed = 0': 'no row was changed',
};

/** Formats a line's client-side condition; `null` if it has none. */
export const formatGuard = (statements: readonly Statement[]): string | null => {
  const guard = statements.find((each) => each.kind === 'guard');
  if (guard?.kind !== 'guard') return null;
  const condition = formatExpression(guard.holds);
  return GUARD_PHRASES[condition] ?? condition;
};

/** Formats a line as it was compiled: its guard and its statement. */
export function formatCompiledLine(statements: readonly Statement[]): string {
  const condition = formatGuard(statements);
  const queries = statements.flatMap((each) => getQuery(each) ?? []);
  const last = statements.at(-1)!;
  const end = last.kind === 'guard' ? last.does.kind : last.kind;
  const sql = queries.length > 0 ? formatQuery(queries.at(-1)!) : end.toUpperCase();
  return condition ? `if ${condition}: ${sql}` : sql;
}

/** Formats both transactions as SQL to copy, each guard in a comment above its statement. */
export function formatTransactions(
  { txns, script }: Config,
  setupSql: string | null = null,
): readonly string[] {
  return txns.map((lines, txn) => {
    let lastCondition: string | null = null;
    const sqlLines = lines.flatMap((text, at) => {
      const condition = formatGuard(script!.program[txn]![at]!);
      const isNew = condition !== null && condition !== lastCondition;
      lastCondition = condition;
      const statements = script!.program[txn]![at]!;
      const bareSql = text.replace(/\s*-- if .*$/s, '').replace(/;\s*$/, '');
      const parameterized = parameterizeReadValues(bareSql, statements);
      return [
        ...(isNew ? [`-- if ${condition}:`] : []),
        text.startsWith('--') ? text : `${parameterized};`,
      ];
    });
    return [
      ...(txn === 0 && setupSql ? ['-- Once, for the table:', `${setupSql};`, ''] : []),
      'begin;',
      ...sqlLines,
    ].join('\n');
  });
}
