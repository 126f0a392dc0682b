import type { Expression } from '../../engine/expressions.ts';
import { formatExpression, getQuery } from '../../engine/format-sql.ts';
import type { Query, Select } from '../../engine/statements.ts';
import { listConjuncts, listEqualities, matchEquality } from '../../engine/walk.ts';
import { comparesAmount } from './amounts.ts';
import type { Rewrite, RewriteInput } from './rewrite.ts';

/** Adds a unique or exclusion constraint for a check-then-insert pattern; `null` if none fits. */
export function addConstraint({ config, lines }: RewriteInput): Rewrite | null {
  const queries = lines
    .flat()
    .flatMap(({ statements }) => statements.flatMap((each) => getQuery(each) ?? []));
  for (const insert of queries) {
    if (insert.kind !== 'insert') continue;
    const table = config.script!.tables.find(({ name }) => name === insert.table)!;
    if (table.key.length > 0) continue;
    const lookup = queries.find(
      (query): query is Select => query.kind === 'select' && query.table === insert.table,
    );
    const tests = listConjuncts(lookup?.where ?? null);
    const equalityColumns = listEqualities(lookup?.where ?? null)
      .map(({ column }) => column)
      .filter((column) => column in insert.cells);
    const ranges = tests.flatMap((test) =>
      test.kind === 'pair' && !matchEquality(test) && test.left.kind === 'name'
        ? [test.left.name]
        : [],
    );
    // A guard with a limit means that several rows are legitimate.
    const key = lookup
      ? equalityColumns
      : hasLimit(lines)
        ? []
        : listForeignKeyColumns(insert.cells, queries);
    if (key.length === 0) continue;
    const rows = config.script!.rows.filter((row) => row.table === insert.table);
    const keys = rows.map(({ value }) => key.map((column) => value[column]).join());
    // Existing duplicates rule out the constraint.
    if (new Set(keys).size < rows.length || rows.some(({ times }) => times > 1)) continue;
    const columns = key.join(', ');
    const [from, to = from] = ranges;
    // Only PostgreSQL compares ranges in a constraint.
    if (from && !config.system.startsWith('postgresql')) continue;
    const extension = key.length > 0 ? 'create extension if not exists btree_gist;\n' : '';
    const tables = config.script!.tables.map((each) => (each === table ? { ...table, key } : each));
    if (!from) {
      const violationsQuery = `select ${columns}, count(*) from ${insert.table} group by ${columns} having count(*) > 1`;
      return {
        lines,
        tables,
        violationsQuery,
        setupSql: `alter table ${insert.table} add unique (${columns})`,
      };
    }
    const range = guessRangeType(from, insert.cells[from]);
    const formatRange = (row: string) => `${range}(${row}.${from}, ${row}.${to})`;
    const violationsQuery = `select * from ${insert.table} a join ${insert.table} b using (${columns}) where a.ctid < b.ctid and ${formatRange('a')} && ${formatRange('b')}`;
    const excluded = key.map((column) => `${column} with =`).join(', ');
    const setupSql = `${extension}alter table ${insert.table} add exclude using gist (${excluded}, ${range}(${from}, ${to}) with &&)`;
    const zones = range === 'tsrange' ? ' Columns of type timestamptz need tstzrange.' : '';
    return {
      ...{ lines, tables, violationsQuery, setupSql },
      title: 'A constraint against overlaps',
      tradeoff: `The second one gets an error, which your program has to catch.${zones}`,
    };
  }
  return null;
}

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

function guessRangeType(column: string, value: Expression | undefined): string {
  if (/_at$|time/i.test(column)) return 'tsrange';
  if (/date|day|night|_on$/i.test(column)) return 'daterange';
  if (value?.kind !== 'value' || typeof value.value !== 'string') return 'int8range';
  return value.value.length > 10 ? 'tsrange' : 'daterange';
}
