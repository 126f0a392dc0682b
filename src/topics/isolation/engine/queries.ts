import { type Expression, evaluate, isSatisfied, type Scope } from './expressions.ts';
import { getIndexRange, type IndexRange } from './ranges.ts';
import { lockReferencedRows } from './references.ts';
import {
  findRow,
  getLastCells,
  type LineExecution,
  type Row,
  type RowId,
  type RowImage,
  type StateDraft,
  writeVersion,
} from './state.ts';
import type {
  InitialRow,
  Insert,
  Key,
  Query,
  ResultColumn,
  Select,
  Statement,
  Table,
  UpdateOrDelete,
} from './statements.ts';
import { type Interruption, isInterruption, type Scan } from './systems/concurrency-control.ts';
import { findSystem, getLevelRules } from './systems/levels.ts';
import { getConcurrencyControl } from './systems/registry.ts';
import { applyOperator, type Cells, compareValues, type Value } from './values.ts';

/** Returns the statement of which the current one is a subquery; `null` if there is none. */
function getOuterStatement(draft: StateDraft, txnId: number): Statement | null {
  const { line, execution } = draft.txns[txnId]!;
  const next = draft.program[txnId]![line]![execution!.statementIndex + 1];
  if (!next?.isJoined) return null;
  return next.kind === 'guard' ? next.does : next;
}

/**
 * Whether the current subquery takes locks: InnoDB does so inside a write, at levels with gap
 * locks.
 */
function locksSubquery(draft: StateDraft, txnId: number): boolean {
  const outer = getOuterStatement(draft, txnId)?.kind;
  return (
    (getLevelRules(draft, txnId).usesGapLocks && (outer === 'insert' || outer === 'change')) ??
    false
  );
}

/** Executes or resumes a query. Returns `null` once it has completed. */
export function executeQuery(
  draft: StateDraft,
  txnId: number,
  original: Query,
): Interruption | null {
  const isLocked = original.kind === 'select' && locksSubquery(draft, txnId);
  const query: Query = isLocked ? { ...original, lock: 'share' } : original;
  const interruption = getConcurrencyControl(draft).beforeStatement(draft, txnId, query);
  if (interruption) return interruption;
  if (query.kind === 'lock') {
    draft.events.push({ kind: 'locked', txn: txnId, name: query.name });
    return null;
  }
  return query.kind === 'insert'
    ? executeInsert(draft, txnId, query)
    : executeScan(draft, txnId, query);
}

/** Creates the scope in which the database evaluates expressions, optionally on a row. */
export const createRowScope = (draft: StateDraft, txnId: number, bindings: Cells = {}): Scope => ({
  bindings,
  variables: draft.txns[txnId]!.variables,
  isClient: false,
  ignoresCase: findSystem(draft.system)?.ignoresCase ?? false,
  propagatesNull: findSystem(draft.system)?.propagatesNull,
});

/** Pads numbers, so that string order is numeric order. */
const toSortable = (value: Value): string =>
  typeof value === 'number' ? String(value).padStart(12, '0') : String(value);

/**
 * Builds a row ID from primary key values. Keys in the mini-language's table have no table prefix.
 */
export const createRowId = (table: string, values: readonly Value[]): RowId => ({
  table,
  key: table === '' ? String(values[0]) : [table, ...values.map(toSortable)].join(' '),
});

/** Recomputes a row's key after its table's primary key has changed. */
export function rekeyRow(row: InitialRow, tables: readonly Table[]): InitialRow {
  const { key } = tables.find(({ name }) => name === row.table)!;
  const values = key.map((column) => row.value[column] ?? null);
  return key.length > 0 ? { ...row, ...createRowId(row.table, values) } : row;
}

const evaluateCells = (cells: Insert['cells'], scope: Scope): Cells =>
  Object.fromEntries(Object.entries(cells).map(([name, by]) => [name, evaluate(by, scope)]));

/** Returns the ID for a new row. A generated key sorts after all others. */
function createInsertRowId(
  draft: StateDraft,
  txnId: number,
  { table, key }: Insert,
  cells: Cells,
): RowId {
  const columns = draft.tables.find(({ name }) => name === table)!.key;
  if (key) return createRowId(table, evaluateKey(key, createRowScope(draft, txnId)));
  const values = columns.map((column) => cells[column] ?? null);
  // A key column without a value is generated or NULL, and neither conflicts with another row.
  if (values.length > 0 && !values.includes(null)) return createRowId(table, values);
  const { line, execution } = draft.txns[txnId]!;
  return createRowId(table, [`~${txnId + 1}.${line + 1}.${execution!.statementIndex}`]);
}

const evaluateKey = (key: Key, scope: Scope): readonly Value[] =>
  key.map((each) => evaluate(each, scope));

function executeInsert(draft: StateDraft, txnId: number, query: Insert): Interruption | null {
  const scope = createRowScope(draft, txnId);
  const { variables, execution } = draft.txns[txnId]!;
  variables.changed = 0;
  if (query.where && !isSatisfied(query.where, scope)) return null;
  const cells = evaluateCells(query.cells, scope);
  const rowId = createInsertRowId(draft, txnId, query, cells);
  const interruption =
    lockReferencedRows(draft, txnId, query.table, cells) ??
    getConcurrencyControl(draft).beforeInsert(draft, txnId, rowId, query);
  if (interruption) execution!.blockedAtKey = rowId.key;
  if (interruption === 'duplicate' && query.ifThere !== 'fail') {
    if (conflictsWithSnapshot(draft, txnId, rowId.key)) return 'newer';
    return query.ifThere === 'ignore' ? null : updateOnConflict(draft, txnId, rowId, query.ifThere);
  }
  if (interruption) return interruption;
  writeVersion(draft, txnId, rowId, cells);
  variables.changed = 1;
  return null;
}

/**
 * Whether the conflicting row is newer than the transaction's snapshot, at a level that aborts for
 * that.
 */
function conflictsWithSnapshot(draft: StateDraft, txnId: number, key: string): boolean {
  const { snapshot, onNewerVersion } = getLevelRules(draft, txnId);
  const isFixed = snapshot === 'transaction' && draft.txns[txnId]!.snapshot !== null;
  const newest = findRow(draft, key)?.versions.at(-1);
  return (
    isFixed &&
    onNewerVersion === 'abort' &&
    getConcurrencyControl(draft).readVersion(draft, txnId, key)?.id !== newest?.id
  );
}

/** Updates the latest version of the conflicting row (upsert). */
function updateOnConflict(
  draft: StateDraft,
  txnId: number,
  { table, key }: RowId,
  sets: UpdateOrDelete['sets'],
): Interruption | null {
  const { execution } = draft.txns[txnId]!;
  if (getLevelRules(draft, txnId).snapshot === 'statement') execution!.snapshot = draft.clock;
  execution!.keys = [key];
  return executeScan(draft, txnId, {
    kind: 'change',
    how: 'update',
    table,
    keys: [],
    where: null,
    sets,
  });
}

/**
 * Returns the keys that the query names, or all keys sorted by its ORDER BY; `null` for a scan in
 * key order.
 */
function listScanKeys(
  draft: StateDraft,
  txnId: number,
  query: Select | UpdateOrDelete,
  range: IndexRange | null,
): readonly string[] | null {
  const scope = createRowScope(draft, txnId);
  if (query.keys) {
    const keys = query.keys.map((key) => createRowId(query.table, evaluateKey(key, scope)).key);
    return [...new Set(keys)].sort();
  }
  if (query.kind === 'change' || query.order.length === 0) return null;
  // The scan also visits rows that are not yet or no longer visible.
  const rows = listRows(draft, query.table, range).map(({ key, versions }) => ({
    key,
    names:
      getConcurrencyControl(draft).readVersion(draft, txnId, key)?.value ??
      getLastCells({ versions }),
    firstVersionId: versions[0]!.id,
  }));
  // A generated column increases with each inserted row.
  const getSortValue = (
    expression: Expression,
    { names, firstVersionId }: (typeof rows)[number],
  ): Value =>
    expression.kind === 'name' && !(expression.name in names)
      ? firstVersionId
      : evaluate(expression, { ...scope, bindings: names });
  const compareRows = (a: (typeof rows)[number], b: (typeof rows)[number]): number => {
    for (const { by: expression, isDown } of query.order) {
      const order =
        compareValues(
          getSortValue(expression, a),
          getSortValue(expression, b),
          scope.ignoresCase,
        ) ?? 0;
      if (order !== 0) return isDown ? -order : order;
    }
    return 0;
  };
  return rows.toSorted(compareRows).map(({ key }) => key);
}

/** Visits the rows in order, resuming at the row where it was blocked. */
function executeScan(
  draft: StateDraft,
  txnId: number,
  query: Select | UpdateOrDelete,
): Interruption | null {
  const control = getConcurrencyControl(draft);
  const execution = draft.txns[txnId]!.execution!;
  const { where, table } = query;
  const implicitLock = getLevelRules(draft, txnId).usesLockingReads ? 'share' : null;
  const [firstKeyColumn = ''] = draft.tables.find(({ name }) => name === table)!.key;
  const range = query.keys
    ? null
    : getIndexRange(where, firstKeyColumn, createRowScope(draft, txnId));
  const context: Scan = {
    query,
    lock: query.kind === 'change' ? 'exclusive' : (query.lock ?? implicitLock),
    matches: (value) => !where || isSatisfied(where, createRowScope(draft, txnId, value)),
    range,
  };
  execution.keys ??= listScanKeys(draft, txnId, query, range);
  const keys = execution.keys ?? listRows(draft, table, range).map(({ key }) => key);
  const from = execution.keys ? keys.indexOf(execution.lastScannedKey ?? '') + 1 : 0;
  for (const key of keys.slice(from)) {
    if (!execution.keys && execution.lastScannedKey !== null && key <= execution.lastScannedKey)
      continue;
    if (!execution.keys && execution.blockedAtKey !== null && key < execution.blockedAtKey)
      continue;
    if (hasReachedLimit(query, execution)) break;
    const interruption =
      control.visitRow?.(draft, txnId, key, context) ?? processRow(draft, txnId, key, context);
    if (interruption) {
      execution.blockedAtKey = key;
      return interruption;
    }
    execution.lastScannedKey = key;
  }
  const reachedEnd = !query.keys && !hasReachedLimit(query, execution);
  const interruption =
    (reachedEnd && context.lock && control.afterScan?.(draft, txnId, context)) || null;
  if (!interruption) storeResult(draft, txnId, query, execution);
  return interruption;
}

const hasReachedLimit = (query: Select | UpdateOrDelete, { resultRows }: LineExecution): boolean =>
  query.kind === 'select' && resultRows.length === query.limit;

const listRows = ({ rows }: StateDraft, name: string, range: IndexRange | null): readonly Row[] =>
  rows.filter((row) => row.table === name && (!range || range.has(getLastCells(row))));

/** Withdraws the queued lock request, for NOWAIT and SKIP LOCKED. */
function cancelPendingLock(draft: StateDraft, txnId: number): void {
  draft.locks = draft.locks.filter(({ txn, granted }) => txn !== txnId || granted);
}

function processRow(
  draft: StateDraft,
  txnId: number,
  key: string,
  context: Scan,
): Interruption | null {
  const control = getConcurrencyControl(draft);
  const execution = draft.txns[txnId]!.execution!;
  const { query, lock, matches } = context;
  const row = lock
    ? control.lockRow(draft, txnId, key, context)
    : control.readVersion(draft, txnId, key);
  if (row === 'waits' && query.kind === 'select' && query.ifLocked !== 'wait') {
    cancelPendingLock(draft, txnId);
    return query.ifLocked === 'skip' ? null : 'locked';
  }
  if (isInterruption(row)) return row;
  const value = row?.value ?? null;
  const found = row && value !== null && matches(value);
  const { table } = query;
  if (query.kind === 'select') {
    const times = draft.rows.find((each) => each.key === key)?.times ?? 1;
    const image: RowImage = found
      ? { table, key, value, version: row.id, times }
      : { table, key, value: null, version: null, times };
    if (found || query.keeps.kind === 'values') execution.resultRows.push(image);
    return null;
  }
  if (!found) return null;
  const interruption = control.beforeUpdate?.(draft, txnId, row, query) ?? null;
  if (interruption) return interruption;
  const next = { ...value };
  const scope = createRowScope(
    draft,
    txnId,
    findSystem(draft.system)?.assignsInOrder ? next : value,
  );
  for (const [name, to] of Object.entries(query.sets)) next[name] = evaluate(to, scope);
  execution.affectedRows += 1;
  if (query.how === 'update' && control.skipsNoOpUpdates && isEqual(value, next)) return null;
  writeVersion(draft, txnId, { table, key }, query.how === 'delete' ? null : next, row);
  return null;
}

const isEqual = (row: Cells, next: Cells): boolean =>
  Object.entries(next).every(
    ([name, to]) => to === row[name] || compareValues(to, row[name]!) === 0,
  );

/** Stores the query's result in the client variables and in the line's results. */
function storeResult(
  draft: StateDraft,
  txnId: number,
  query: Select | UpdateOrDelete,
  execution: LineExecution,
): void {
  const { variables } = draft.txns[txnId]!;
  if (query.kind === 'change') {
    variables.changed = execution.affectedRows;
    return;
  }
  const { resultRows } = execution;
  draft.events.push({ kind: 'read', txn: txnId, rows: resultRows, locks: query.lock !== null });
  const { keeps } = query;
  if (keeps.kind === 'values') {
    const numbers = resultRows.map(({ key, value }) => [key, value && value.v!] as const);
    for (const [key, value] of numbers) variables[key] = value;
    execution.results.push(numbers.map(([, value]) => value ?? 'none').join(','));
  } else if (keeps.kind === 'sums') {
    variables.n = resultRows.length;
    variables.s = resultRows.reduce((sum, { value }) => sum + Number(value!.v), 0);
    execution.results.push(
      resultRows.map(({ key, value }) => `${key}:${value!.v}`).join(',') || 'none',
    );
  } else storeColumns(draft, txnId, query, resultRows);
}

/** Prefix of the variables that sum a column over all queries of a transaction. */
export const RUNNING_SUM_PREFIX = 'all ';

/** The first row's columns become variables, and so does the number of rows. */
function storeColumns(
  draft: StateDraft,
  txnId: number,
  query: Select,
  found: readonly RowImage[],
): void {
  const { variables, execution } = draft.txns[txnId]!;
  const { columns } = query.keeps as { readonly columns: readonly ResultColumn[] | null };
  const rows = found.map(({ value, times }) => ({ value: value!, times }));
  const isAggregate = columns?.some(({ by }) => hasAggregate(by)) ?? false;
  const resultRows = (isAggregate ? [{}] : rows.map(({ value }) => value)).map((value) =>
    columns
      ? Object.fromEntries(
          columns.map(({ name, by }) => [
            name,
            evaluate(by, { ...createRowScope(draft, txnId, value), rows }),
          ]),
        )
      : value,
  );
  for (const [name, value] of Object.entries(resultRows[0] ?? {})) {
    variables[name] = value;
    variables[`${RUNNING_SUM_PREFIX}${name}`] = applyOperator(
      '+',
      variables[`${RUNNING_SUM_PREFIX}${name}`] ?? 0,
      value,
    );
  }
  // A subquery's result is not returned to the client.
  if (getOuterStatement(draft, txnId)) return;
  variables.found = isAggregate ? 1 : rows.reduce((sum, { times }) => sum + times, 0);
  const formattedRows = resultRows.map((row) => Object.values(row).join(','));
  // A row whose only column is NULL has an empty text, but is another result than no row.
  const isFound = !isAggregate && rows.length > 0;
  execution!.results.push(formattedRows.join('|') || (isFound ? 'null' : 'none'));
}

function hasAggregate(expression: Expression): boolean {
  if (expression.kind === 'total') return true;
  if (expression.kind === 'pair') return [expression.left, expression.right].some(hasAggregate);
  return expression.kind === 'call' && expression.of.some(hasAggregate);
}
