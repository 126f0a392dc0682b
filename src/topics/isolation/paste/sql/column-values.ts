import type { Expression } from '../../engine/expressions.ts';
import type { Query } from '../../engine/statements.ts';
import type { Value } from '../../engine/values.ts';
import { walkExpression } from '../../engine/walk.ts';
import { type InferredTable, isColumnName } from './tables.ts';

/** Column with the label of its parameter. */
export interface ParameterColumn {
  readonly table: string;
  readonly column: string;
  readonly label: string;
}

/** Two parameters that have one value: that of a locked row, and that which selects its children. */
export interface ParentLock {
  readonly parent: ParameterColumn;
  readonly child: ParameterColumn;
}

/** Part of an expression that a query compares with a column, or inserts into it. */
interface ColumnUse {
  /** `table.column` */
  readonly column: string;
  readonly role: 'equal' | 'bound' | 'inserted';
  readonly operand: Expression;
}

function getRole(test: Expression): ColumnUse['role'] | null {
  if (test.kind === 'call') return test.name === 'in' ? 'equal' : null;
  if (test.kind !== 'pair') return null;
  return test.sign === '=' ? 'equal' : /^[<>]=?$/.test(test.sign) ? 'bound' : null;
}

export function listUses(query: Query): readonly ColumnUse[] {
  if (query.kind === 'lock') return [];
  const toUse = (name: string, role: ColumnUse['role'], operand: Expression): ColumnUse => ({
    column: `${query.table}.${name}`,
    role,
    operand,
  });
  if (query.kind === 'insert')
    return Object.entries(query.cells).flatMap(([name, cell]) =>
      [...walkExpression(cell)].map((operand) => toUse(name, 'inserted', operand)),
    );
  return (query.where ? [...walkExpression(query.where)] : []).flatMap((comparison) => {
    const role = getRole(comparison);
    if (!role) return [];
    const parts = [...walkExpression(comparison)];
    const names = parts.flatMap((part) => (part.kind === 'name' ? part.name : []));
    const name = names.find(isColumnName);
    return name ? parts.map((operand) => toUse(name, role, operand)) : [];
  });
}

/** Literals that a parameter may equal, by `table.column`. */
export type ColumnLiterals = ReadonlyMap<string, readonly Value[]>;

/** Collects the literals of the columns that select rows. A foreign key shares its parent's. */
export function collectLiterals(
  queries: readonly Query[],
  tables: readonly InferredTable[],
  parentLocks: readonly ParentLock[],
): ColumnLiterals {
  const parentKeys = new Map<string, string>();
  for (const { name, references = [], guessedReferences = [] } of tables)
    for (const { column, parent } of [...references, ...guessedReferences]) {
      const key = tables.find((table) => table.name === parent)?.key[0];
      parentKeys.set(`${name}.${column}`, `${parent}.${key}`);
    }
  const resolve = (column: string): string => parentKeys.get(column) ?? column;
  for (const { parent, child } of parentLocks) {
    const from = resolve(`${child.table}.${child.column}`);
    const to = resolve(`${parent.table}.${parent.column}`);
    for (const column of [from, ...parentKeys.keys()].filter((each) => resolve(each) === from))
      parentKeys.set(column, to);
  }
  const uses = queries.flatMap(listUses).filter(({ role }) => role !== 'bound');
  const listLiterals = (column: string): readonly Value[] => {
    const related = uses.filter((use) => resolve(use.column) === resolve(column));
    if (related.every(({ role }) => role === 'inserted')) return [];
    const values = related.flatMap(({ operand }) =>
      operand.kind === 'value' ? (operand.value ?? []) : [],
    );
    return [...new Set(values)];
  };
  return new Map(uses.map(({ column }) => [column, listLiterals(column)]));
}

/** Lists the columns with a range and a single value, of which only one is given as a literal. */
export function listMixedRanges(queries: readonly Query[]): readonly string[] {
  const uses = queries
    .flatMap(listUses)
    .filter(({ operand }) => operand.kind === 'value' || operand.kind === 'given');
  const points = uses.filter(({ role }) => role !== 'bound');
  const isMixed = ({ column, role, operand }: ColumnUse): boolean =>
    role === 'bound' &&
    points.some((point) => point.column === column && point.operand.kind !== operand.kind);
  return [...new Set(uses.filter(isMixed).map(({ column }) => column))];
}
