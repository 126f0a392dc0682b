import type { Expression } from '../../engine/expressions.ts';
import type { Select } from '../../engine/statements.ts';
import { listEqualities, walkExpression } from '../../engine/walk.ts';
import type { InferredTable } from './tables.ts';

/** Select whose result the client holds in variables. */
export interface ReadRecord {
  readonly table: string;
  readonly select: Select;
  readonly isAggregate: boolean;
  /** Columns that the WHERE clause pins to a single value. */
  readonly fixedColumns: readonly string[];
}

const getSourceColumn = (by: Expression): string | null => {
  const names = [...walkExpression(by)].flatMap((part) =>
    part.kind === 'name' ? [part.name] : [],
  );
  return names.length === 1 ? names[0]! : null;
};

/** Tracks during compilation which client variables a transaction's selects define. */
export class VariableTracker {
  readonly reads: ReadRecord[] = [];
  /** Whether the last query was a write. */
  isAfterWrite = false;

  get lastRead(): ReadRecord | undefined {
    return this.reads.at(-1);
  }

  addRead(select: Select): void {
    const { keeps } = select;
    const columns = keeps.kind === 'columns' ? (keeps.columns ?? []) : [];
    const isAggregate = columns.some(({ by }) =>
      [...walkExpression(by)].some(({ kind }) => kind === 'total'),
    );
    const fixedColumns = listEqualities(select.where).flatMap(({ column, values }) =>
      values.length === 1 ? [column] : [],
    );
    this.reads.push({ table: select.table, select, isAggregate, fixedColumns });
    this.isAfterWrite = false;
  }

  /** Lists all names that a guard may use. */
  listNames(tables: readonly InferredTable[]): readonly string[] {
    const selected = this.reads.flatMap(({ table, select: { keeps } }) =>
      keeps.kind === 'columns' && keeps.columns
        ? keeps.columns.map(({ name }) => name)
        : (tables.find(({ name }) => name === table)?.columns ?? []),
    );
    return [...selected, 'found', 'changed'];
  }

  /** Finds the variable that holds a table's column, and the latest read that set it. */
  findBinding(
    table: string,
    column: string,
  ): { readonly name: string; readonly read: ReadRecord } | null {
    for (const read of this.reads.toReversed()) {
      const { keeps } = read.select;
      if (read.table !== table || keeps.kind !== 'columns') continue;
      if (!keeps.columns) return { name: column, read };
      const found = keeps.columns.find(({ by }) => getSourceColumn(by) === column);
      if (found) return { name: found.name, read };
    }
    return null;
  }
}
