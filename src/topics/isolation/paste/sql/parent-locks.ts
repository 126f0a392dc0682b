import { group } from 'd3-array';
import type { Query } from '../../engine/statements.ts';
import { listUses, type ParameterColumn, type ParentLock } from './column-values.ts';
import type { ForeignKey } from './declared-keys.ts';
import { isNamedAfter } from './foreign-keys.ts';
import { listQueries } from './tables.ts';
import type { SqlTransaction } from './transactions.ts';
import { PARAMETER_PREFIX } from './translator.ts';
import { hasSharedNumbering, isNamed, ParameterLabels } from './value-chooser.ts';

/** Finds the parameters with which a transaction locks the parent of rows that it searches. */

interface ParameterUse extends ParameterColumn {
  /** Name or position in the text. */
  readonly name: string;
  readonly isSearch: boolean;
  readonly isLocking: boolean;
}

const takesLock = (query: Query): boolean =>
  query.kind === 'change' || (query.kind === 'select' && Boolean(query.lock));

/** Lists the parameters that a column is tested for or given, unless that column has several. */
function listSoleParameters(transaction: SqlTransaction): readonly ParameterUse[] {
  const labels = new ParameterLabels(hasSharedNumbering(transaction));
  const uses = transaction.statements.flatMap((statement, at) =>
    listQueries([{ ...transaction, statements: [statement] }]).flatMap((query) =>
      listUses(query).flatMap(({ column: path, role, operand }): readonly ParameterUse[] => {
        const given = operand.kind === 'given' && operand.by.kind === 'name' ? operand.by.name : '';
        if (role === 'bound' || !given.startsWith(PARAMETER_PREFIX)) return [];
        const table = query.table!;
        const column = path.slice(table.length + 1);
        const name = given.slice(PARAMETER_PREFIX.length);
        const label = labels.get(name, column, query, at);
        const isSearch = role === 'equal';
        return [{ table, column, name, label, isSearch, isLocking: takesLock(query) }];
      }),
    ),
  );
  const byColumn = group(uses, ({ table, column }) => `${table}.${column}`);
  return [...byColumn.values()]
    .filter((same) => same.every(({ label }) => label === same[0]!.label))
    .map((same) => ({
      ...same[0]!,
      isSearch: same.some(({ isSearch }) => isSearch),
      isLocking: same.some(({ isLocking }) => isLocking),
    }));
}

/** Whether `bookings.room_id` refers to `rooms.id`, by a declared key or else by the names. */
function refersTo(
  child: ParameterColumn,
  parent: ParameterColumn,
  declared: readonly ForeignKey[],
): boolean {
  const key = declared.find(
    ({ table, columns }) => table === child.table.toLowerCase() && columns.join() === child.column,
  );
  if (key)
    return (
      key.parent === parent.table.toLowerCase() && (key.parentColumns[0] ?? 'id') === parent.column
    );
  const suffix = child.column.slice(-parent.column.length);
  const stem = child.column.slice(0, -parent.column.length).replace(/_$/, '');
  return (
    suffix.toLowerCase() === parent.column.toLowerCase() && isNamedAfter(`${stem}_id`, parent.table)
  );
}

export function listParentLocks(
  transaction: SqlTransaction,
  declared: readonly ForeignKey[],
): readonly ParentLock[] {
  const uses = listSoleParameters(transaction);
  const isNumberedThrough = hasSharedNumbering(transaction);
  const hasSameValue = (child: ParameterUse, parent: ParameterUse): boolean => {
    const names = [child.name, parent.name];
    if (names.every(isNamed) || (isNumberedThrough && names.every((name) => /^\d/.test(name))))
      return child.name === parent.name;
    return refersTo(child, parent, declared);
  };
  return uses.flatMap((parent, at) => {
    // Two columns that both lock must not follow each other.
    const followsParent = (each: ParameterUse): boolean =>
      uses.indexOf(each) < at && each.isLocking && hasSameValue(parent, each);
    const child = uses.find(
      (each) =>
        each.isSearch &&
        each.table !== parent.table &&
        hasSameValue(each, parent) &&
        !followsParent(each),
    );
    return parent.isLocking && child ? [{ parent, child }] : [];
  });
}
