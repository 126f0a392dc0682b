import type { Expression } from '../../../engine/expressions.ts';
import { formatExpression, getQuery } from '../../../engine/format-sql.ts';
import type { Insert, Query, Select } from '../../../engine/statements.ts';
import { listAggregates, listEqualities } from '../../../engine/walk.ts';
import { isRowId } from '../inserted-keys.ts';
import { comparesAmount } from './amounts.ts';
import { listKeyColumns, listRowFilters } from './constraint-scope.ts';
import { findInterval, hasIntervalOutsideKey, hasOrderTest, type Interval } from './overlap.ts';
import type { Rewrite, RewriteInput } from './rewrite.ts';

/** Adds a unique or exclusion constraint for a check-then-insert pattern; `null` if none fits. */
export function addConstraint({ config, lines }: RewriteInput): Rewrite | null {
  const queries = lines
    .flat()
    .flatMap(({ statements }) => statements.flatMap((each) => getQuery(each) ?? []));
  for (const insert of queries) {
    if (insert.kind !== 'insert') continue;
    const table = config.script!.tables.find(({ name }) => name === insert.table)!;
    // The engine has one key per table, so the new key can only replace an ID that no query uses.
    const isKeyUsed = queries.some(
      (query) => query.table === table.name && 'keys' in query && query.keys,
    );
    if (isKeyUsed || !table.key.every(isRowId)) continue;
    const lookup = queries.find(
      (query): query is Select => query.kind === 'select' && query.table === insert.table,
    );
    // A sum means that several rows are legitimate.
    if (lookup && listAggregates(lookup, 'sum').length > 0) continue;
    const where = lookup?.where ?? null;
    const filters = lookup ? listRowFilters(lookup, insert, lines.flat()) : [];
    if (!filters) continue;
    // A guard with a limit means that several rows are legitimate.
    const key = lookup
      ? listKeyColumns(where, insert)
      : hasLimit(lines) || hasOtherInsert(insert, queries)
        ? []
        : listForeignKeyColumns(insert.cells, queries);
    if (key.length === 0) continue;
    const rows = config.script!.rows.filter((row) => row.table === insert.table);
    const keys = rows.map(({ value }) => key.map((column) => value[column]).join());
    // Existing duplicates rule out the constraint.
    if (new Set(keys).size < rows.length || rows.some(({ times }) => times > 1)) continue;
    const tables = config.script!.tables.map((each) => (each === table ? { ...table, key } : each));
    if (hasOrderTest(where)) {
      // Only PostgreSQL compares ranges in a constraint.
      const interval = config.system.startsWith('postgresql') && findInterval(where!, insert);
      if (interval)
        return { lines, tables, ...describeExclusion(insert.table, key, interval, filters) };
    } else if (!hasIntervalOutsideKey(insert, key) && filters.length === 0) {
      const columns = key.join(', ');
      return {
        lines,
        tables,
        violationsQuery: `select ${columns}, count(*) from ${insert.table} group by ${columns} having count(*) > 1`,
        setupSql: /^(?:sqlite|duckdb)/.test(config.system)
          ? `create unique index ${insert.table}_key on ${insert.table} (${columns})`
          : `alter table ${insert.table} add unique (${columns})`,
      };
    }
  }
  return null;
}

/**
 * Words an exclusion constraint. The engine runs it as a key on its equality columns, which is
 * equivalent for rows that all overlap; `findSqlFixes` rejects it for others by their serial orders.
 */
function describeExclusion(
  table: string,
  key: readonly string[],
  { type, format }: Interval,
  filters: readonly Expression[],
): Omit<Rewrite, 'lines'> {
  const excluded = [...key.map((column) => `${column} with =`), `${format('')} with &&`].join(', ');
  const [first, ...others] = filters;
  const predicate =
    first &&
    others.reduce<Expression>((left, right) => ({ kind: 'pair', sign: 'and', left, right }), first);
  const where = predicate ? ` where (${formatExpression(predicate)})` : '';
  const rows = where ? `(select ctid, * from ${table}${where})` : table;
  const zones = type === 'tsrange' ? ' Columns of type timestamptz need tstzrange.' : '';
  return {
    title: 'A constraint against overlaps',
    tradeoff: `The second transaction gets an error, which your program has to catch.${zones}`,
    setupSql: `create extension if not exists btree_gist;\nalter table ${table} add exclude using gist (${excluded})${where}`,
    violationsQuery: `select * from ${rows} a join ${rows} b using (${key.join(', ')}) where a.ctid < b.ctid and ${format('a.')} && ${format('b.')}`,
  };
}

/** Whether another insert puts other constants into the table, which suggests a log of events. */
const hasOtherInsert = ({ table, cells }: Insert, queries: readonly Query[]): boolean =>
  queries.some(
    (query) =>
      query.kind === 'insert' &&
      query.table === table &&
      JSON.stringify(query.cells) !== JSON.stringify(cells),
  );

const hasLimit = (lines: RewriteInput['lines']): boolean =>
  lines
    .flat(2)
    .some(({ statements }) =>
      statements.some((each) => each.kind === 'guard' && comparesAmount(each.holds)),
    );

/**
 * Lists the inserted columns whose value is another query's lookup value, such as the trip of a
 * fee.
 */
const listForeignKeyColumns = (
  cells: Readonly<Record<string, Expression>>,
  queries: readonly Query[],
): readonly string[] => {
  const tested = queries
    .flatMap((query) => ('where' in query ? listEqualities(query.where) : []))
    .flatMap(({ values }) => values.map((each) => formatExpression(each)));
  return Object.entries(cells).flatMap(([column, by]) =>
    tested.includes(formatExpression(by)) ? [column] : [],
  );
};
