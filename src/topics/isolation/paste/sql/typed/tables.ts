import { formatList } from '#core/format.ts';
import { findSchemaByTable } from '../../../engine/display/schemas.ts';
import { getQuery } from '../../../engine/format-sql.ts';
import { ParseError } from '../../../engine/language/parse.ts';
import type { InitialRow, Query, Script } from '../../../engine/statements.ts';
import { compareValues, type Value } from '../../../engine/values.ts';
import { listEqualities } from '../../../engine/walk.ts';
import { hasDuplicates } from '../corrections.ts';
import type { UniqueKey } from '../declared-keys.ts';
import { type InferredTable, inferPrimaryKey, isColumnName, listQueryColumns } from '../tables.ts';

/** Table of typed SQL. `rows` is `null` if they have to be inferred. */
export interface TypedTable extends InferredTable {
  readonly rows: readonly InitialRow[] | null;
}

/** Returns the columns of a preset's table, its key first; `null` unless `shown` has that table. */
export function findPresetColumns(
  name: string,
  { tables, rows, program }: Script,
): string[] | null {
  const [schema, shown] = [findSchemaByTable(name), tables.find((table) => table.name === name)];
  if (!schema || !shown) return null;
  const columns = [schema.keyColumn, schema.valueColumn];
  const inserts = program
    .flat(2)
    .map(getQuery)
    .filter((query) => query?.kind === 'insert');
  const used = [
    ...rows.flatMap(({ table, value }) => (table === name ? Object.keys(value) : [])),
    ...inserts.flatMap(({ table, cells }) => (table === name ? Object.keys(cells) : [])),
  ];
  return [...shown.key, ...used].every((column) => columns.includes(column)) ? columns : null;
}

const listInserted = (queries: readonly Query[], column: string) =>
  queries.flatMap((query) => (query.kind === 'insert' && query.cells[column]) || []);

/** Lists the literals that the queries write to a column, or look up in it. */
function listLiterals(queries: readonly Query[], column: string): readonly Value[] {
  const tested = queries
    .flatMap((query) => ('where' in query ? listEqualities(query.where) : []))
    .flatMap((equality) => (equality.column === column ? equality.values : []));
  const set = queries.flatMap((query) => (query.kind === 'change' && query.sets[column]) || []);
  return [...tested, ...set, ...listInserted(queries, column)].flatMap((each) =>
    each.kind === 'value' && each.value !== null ? [each.value] : [],
  );
}

const quote = (value: Value): string => (typeof value === 'string' ? `'${value}'` : String(value));

/** The engine has no column types or collations, and compares keys as text. */
function assertComparable(
  { name, key, columns, rows }: TypedTable,
  queries: readonly Query[],
): void {
  for (const column of columns) {
    const stored = (rows ?? []).flatMap(({ value }) => value[column] ?? []);
    const values = [...new Set([...stored, ...listLiterals(queries, column)])];
    for (const [i, one] of values.entries()) {
      for (const other of values.slice(i + 1)) {
        const both = `${quote(one)} and ${quote(other)} in ${name}.${column}`;
        if (typeof one !== typeof other) throw new ParseError(`${both} have different types.`);
        if (key.includes(column) && compareValues(one, other, true) === 0)
          throw new ParseError(`${both} are equal in some databases. Use one spelling.`);
      }
    }
  }
}

/** Whether the inserts may repeat a value of the column. */
function mayCollide(
  column: string,
  rows: readonly InitialRow[],
  queries: readonly Query[],
): boolean {
  const inserted = listInserted(queries, column);
  const values = [
    ...rows.map(({ value }) => value[column]),
    ...inserted.flatMap((each) => (each.kind === 'value' ? [each.value] : [])),
  ];
  return new Set(values).size < rows.length + inserted.length;
}

/**
 * Chooses a table's key. Without a declaration it is the preset's key or `id`. Any other column is
 * a key only in a table without inserts, where it cannot reject a row.
 */
function chooseKey(
  name: string,
  declared: readonly (readonly string[])[],
  usualKey: string | undefined,
  queries: readonly Query[],
): readonly string[] {
  if (new Set(declared.map((columns) => columns.toSorted().join())).size > 1)
    throw new ParseError(`More than one unique key on ${name} is not supported.`);
  const key = declared[0] ?? (usualKey && [usualKey]);
  if (key) return key;
  const inserts = queries.filter((query) => query.kind === 'insert');
  if (inserts.some(({ ifThere }) => ifThere !== 'fail'))
    throw new ParseError(
      `${name} has no key to conflict on. Add CREATE UNIQUE INDEX before BEGIN.`,
    );
  return inserts.length > 0 ? [] : [...new Set(inferPrimaryKey(queries))];
}

/**
 * Defines a table from its queries. A preset's table keeps its columns and rows. Another table of
 * `shown` keeps its rows if they have all the columns and keys that the queries name.
 */
export function defineTable(
  name: string,
  queries: readonly Query[],
  uniqueKeys: readonly UniqueKey[],
  conflictTargets: readonly (readonly string[])[],
  shown: Script,
): TypedTable {
  const shownRows = shown.rows.filter(({ table }) => table === name);
  const fixed = findPresetColumns(name, shown);
  const named = fixed ?? queries.flatMap(listQueryColumns).filter(isColumnName);
  const usualKey = fixed?.[0] ?? named.find((column) => column === 'id');
  const unique = uniqueKeys.filter(({ table }) => table.toLowerCase() === name.toLowerCase());
  const declared = unique.map(({ columns }) => columns);
  // ON CONFLICT needs an existing key, so it cannot add one to a preset's table.
  const given = fixed && declared.length === 0 ? [] : [...declared, ...conflictTargets];
  const key = chooseKey(name, given, usualKey, queries);
  const absent = [...key, ...conflictTargets.flat()].find(
    (column) => !key.includes(column) || (fixed && !fixed.includes(column)),
  );
  if (absent) throw new ParseError(`${name} cannot have a unique key on ${absent} here.`);
  const fits =
    shownRows.length > 0 &&
    named.every((column) => column in shownRows[0]!.value) &&
    key.every((column) =>
      listLiterals(
        queries.filter(({ kind }) => kind !== 'insert'),
        column,
      ).every((literal) => shownRows.some(({ value }) => value[column] === literal)),
    );
  const rows = fixed || fits ? shownRows : null;
  if (hasDuplicates(rows ?? [], key))
    throw new ParseError(`The rows of ${name} violate the unique key on ${formatList(key)}.`);
  // The engine enforces one key per table.
  if (usualKey && key.join() !== usualKey && mayCollide(usualKey, rows ?? [], queries))
    throw new ParseError(
      `${name} has a second unique key, so each INSERT needs a new literal for ${usualKey}.`,
    );
  const columns = [...new Set([...Object.keys(rows?.[0]?.value ?? {}), ...named, ...key])];
  const flags = { isKeyDeclared: given.length > 0, isKeyDoubtful: false, mayStartEmpty: false };
  const table = { name, key, columns, rows, ...flags };
  // Sample rows say nothing about the types of their columns.
  assertComparable({ ...table, rows: fixed && rows }, queries);
  return table;
}
