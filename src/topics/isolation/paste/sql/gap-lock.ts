import { getQuery } from '../../engine/format-sql.ts';
import type { CompiledSql } from './compile.ts';

/**
 * Explains a deadlock of InnoDB in which both transactions lock a missing row and then insert into
 * its table, so that no order of locks helps. Returns `null` for any other program.
 */
export function describeGapLock({ config, lines }: CompiledSql): string | null {
  if (!/^(?:mysql|mariadb)/.test(config.system)) return null;
  const [one, other] = lines.map((txnLines, txn) => {
    const level = config.levels?.[txn] ?? config.level;
    if (level.startsWith('read-')) return undefined;
    const queries = txnLines.map(({ statements }) => getQuery(statements.at(-1)!));
    return txnLines.find((_, at) => {
      const query = queries[at];
      const isLocking =
        query?.kind === 'change' ||
        (query?.kind === 'select' && (query.lock !== null || level === 'serializable'));
      return (
        isLocking &&
        !config.script!.rows.some(({ table }) => table === query.table) &&
        queries.slice(at + 1).some((next) => next?.kind === 'insert' && next.table === query.table)
      );
    });
  });
  if (!one || !other) return null;
  return `Line ${one.line} finds no row, so InnoDB takes a gap lock where the row would be. Both transactions can lock the same gap, and each INSERT then waits for the other transaction. If the row has a unique key, start with INSERT … ON DUPLICATE KEY UPDATE k = k, where k is a column of that key. This creates the row or locks the existing one. Or use read committed, which takes no gap lock here, and handle the duplicate key error. Its writes need binlog_format=ROW or MIXED, also on replicas. Without a unique key, either change allows duplicate rows.`;
}
