import { capitalize, formatList } from '#core/format.ts';
import { ANOMALY_DEFINITIONS, nameAnomaly } from './anomalies/classify.ts';
import { isRelative } from './anomalies/dependencies.ts';
import { buildDependencyGraph, type Edge } from './anomalies/graph.ts';
import { findParentRow, getSchema } from './display/schemas.ts';
import { formatLinesAsSql, isCompiledSql } from './display/statement-sql.ts';
import { describeRows, findWording } from './display/wording.ts';
import { formatCells, formatRowName, singularize } from './format-row.ts';
import { getQuery } from './format-sql.ts';
import type { SerialMatch } from './serializability.ts';
import {
  type AbortReason,
  getMiniValue,
  getMiniValuesByKey,
  INITIAL_WRITER,
  type IsolationEvent,
  type LineId,
  type Refusal,
  type RowId,
  type RowImage,
  type State,
} from './state.ts';
import { findSystem } from './systems/levels.ts';
import type { Cells } from './values.ts';

export const getTxnName = (txn: number): string => `T${txn + 1}`;

/** Spells out an interleaving or a serial order such as `121`: “T1, T2, T1”. */
export const formatOrder = (order: string): string =>
  [...order].map((digit) => `T${digit}`).join(', ');

export const describeWait = (txn: number, blockers: readonly number[]): string =>
  `${getTxnName(txn)} waits for a lock that ${formatList(blockers.map(getTxnName))} ${blockers.length > 1 ? 'hold' : 'holds'}.`;

/** Names a statement by its first keyword: “T1’s UPDATE”, or “T1’s 2nd SELECT” if it has several. */
export function nameStatement(state: State, { txn, line }: LineId): string {
  const keywords = formatLinesAsSql(state, txn).map(
    ({ statements }) => /[a-z]+/i.exec(statements[0]!)?.[0].toUpperCase() ?? 'statement',
  );
  const alike = [...keywords.keys()].filter((each) => keywords[each] === keywords[line]);
  const rank = alike.indexOf(line);
  const ordinal = alike.length > 1 ? `${rank + 1}${['st', 'nd', 'rd'][rank] ?? 'th'} ` : '';
  return `${getTxnName(txn)}’s ${ordinal}${keywords[line]}`;
}

export const describeStop = (state: State, stop: Refusal): string =>
  `The run stops at ${nameStatement(state, stop)}. ${stop.reason}`;

/** Continues “PostgreSQL aborts T2” with the statements of a dangerous structure, if it has one. */
function explainDangerousStructure(state: State, txn: number): string | null {
  const causes = buildDependencyGraph(state).filter(({ victims }) => victims.includes(txn));
  const format = ({ from, to }: Edge) =>
    `${nameStatement(state, from)} → ${nameStatement(state, to)}`;
  // A preset keeps its parent row in the same table, so a lock on it can seem to cover other rows.
  const isUncertain = ({ from, subject }: Edge) => {
    const query = getQuery(state.program[from.txn]![from.line]![0]!);
    const locks = query?.kind === 'select' && query.lock;
    return locks && subject === 'index' && !isCompiledSql(state);
  };
  if (causes.some(isUncertain)) return null;
  // One is missing if its other transaction has been retried since.
  return causes.length === 2 ? `for two rw-dependencies: ${formatList(causes.map(format))}` : null;
}

/** Continuations of “PostgreSQL aborts T2”. */
const ABORT_EXPLANATIONS: Readonly<Record<AbortReason, string>> = {
  newer: 'with a serialization failure: another transaction has changed the row',
  pattern: 'with a serialization failure, because committing it could cause an anomaly',
  deadlock: 'to break a deadlock',
  duplicate: 'because its row violates a unique constraint',
  changed: 'because another transaction has changed the row',
  stale: 'because another transaction has written since its snapshot',
  conflict: 'because a concurrent transaction has changed the same row',
  locked: 'because the row is locked',
};

/** Names a row, with its cells in parentheses if it has any besides its key. */
function formatSqlRow(state: State, row: RowId, value: Cells): string {
  const cells = formatCells(state, row, value);
  return `${formatRowName(state, row)}${cells && ` (${cells})`}`;
}

/** Returns a clause such as “reads x = 50” or “locks the parent row”. */
function describeRead(state: State, rows: readonly RowImage[], locks: boolean): string {
  const { wordingId } = state;
  const found = rows.filter(({ value }) => value !== null);
  const verb = locks ? 'locks and reads' : 'reads';
  if (isCompiledSql(state)) {
    const texts = found.map((row) => formatSqlRow(state, row, row.value!));
    return found.length > 0 ? `${verb} ${formatList(texts)}` : 'finds no matching row';
  }
  const parent = findParentRow(getSchema(wordingId), found[0]?.key ?? '');
  if (parent) return `locks the ${singularize(parent[0])}’s row`;
  const values = describeRows(wordingId, getMiniValuesByKey(found));
  if (findWording(wordingId)?.describeRows) return `finds ${values}`;
  return found.length > 0 ? `${verb} ${values}` : 'finds no matching row';
}

/** Returns a clause without a subject; `null` for event kinds that have none. */
function describeEvent(state: State, event: IsolationEvent): string | null {
  if (event.kind === 'read') return describeRead(state, event.rows, event.locks);
  if (event.kind === 'wrote') {
    const { key, value, isNew } = event;
    const describeWrite = findWording(state.wordingId)?.describeWrite;
    if (describeWrite) return describeWrite(key)[0];
    const name = formatRowName(state, event);
    if (value === null) return `deletes ${name}`;
    const cells = formatCells(state, event, value);
    return isNew ? `inserts ${name}${cells && ` with ${cells}`}` : `sets ${name} to ${cells}`;
  }
  if (event.kind === 'locked') return `locks ${event.name ?? 'the table'}`;
  if (event.kind === 'committed') return 'commits';
  if (event.kind === 'rolled back') return 'rolls back';
  return null;
}

/**
 * Returns a step's caption, with the events grouped by transaction in order of first appearance.
 */
export function describeStep(state: State, events: readonly IsolationEvent[]): string {
  if (events.length === 0) return describeInitialState(state);
  return [...new Set(events.map(({ txn }) => txn))]
    .map((txn) =>
      describeTxnEvents(
        state,
        events.filter((event) => event.txn === txn),
      ),
    )
    .join(' ');
}

/**
 * Returns the closing sentence of a finished run, with a leading space: its anomaly, or the
 * equivalent serial order. Empty if only one transaction has committed and nothing is wrong.
 */
export function describeSerialMatch(state: State, verdict: SerialMatch): string {
  if (typeof verdict === 'string') {
    const name = nameAnomaly(state);
    const summary = findWording(state.wordingId)?.anomalySummary;
    return ` ${capitalize(name)}: ${summary ? `${summary}.` : ANOMALY_DEFINITIONS[name]}`;
  }
  const [order = ''] = verdict;
  return order.length > 1
    ? ` The result is the same as running ${formatOrder(order).replaceAll(',', ', then')}.`
    : '';
}

export function describeInitialState(state: State): string {
  const intro = findWording(state.wordingId)?.intro;
  if (intro) return intro;
  const rows = state.rows.map((row) => {
    const value = row.versions[0]!.value!;
    return isCompiledSql(state) ? formatSqlRow(state, row, value) : `${row.key} = ${value.v}`;
  });
  return `No statement has run yet. The database contains ${formatList(rows) || 'no rows'}.`;
}

/** Describes writes by other transactions that this one's reads did not include. */
function describeMissedWrites(state: State, txn: number, usesNewest: boolean): string {
  const { variables } = state.txns[txn]!;
  const describeWrite = findWording(state.wordingId)?.describeWrite;
  const missed = state.rows.flatMap(({ key, versions }) => {
    const other = versions.findLast(({ writer }) => writer !== txn);
    if (!other?.value || other.writer === INITIAL_WRITER || isCompiledSql(state)) return [];
    const name = getTxnName(other.writer);
    // In these cases a transaction writes only if it has not seen the other's write.
    if (describeWrite) return [`${name} ${describeWrite(key)[1]}`];
    const isStale = key in variables && variables[key] !== getMiniValue(other.value);
    if (!isStale) return [];
    const [newest, read] = [getMiniValue(other.value), variables[key]];
    return [
      usesNewest
        ? `${name}’s ${newest} instead of the ${read} that it read`
        : `${name} has changed ${key}`,
    ];
  });
  if (missed.length === 0) return '';
  return `, ${usesNewest ? 'starting from' : 'unaware that'} ${formatList(missed)}`;
}

function describeTxnEvents(state: State, events: readonly IsolationEvent[]): string {
  const { txn } = events[0]!;
  const subject = getTxnName(txn);
  const has = (kind: IsolationEvent['kind']) => events.some((event) => event.kind === kind);
  const last = events.findLast(({ kind }) => kind !== 'sent')!;
  if (last.kind === 'waits') return describeWait(txn, last.behind);
  if (last.kind === 'stopped') return describeStop(state, state.stop!);
  const { title, statementErrors } = findSystem(state.system)!;
  const [database] = title.split(' ');
  const describeError = (line: number, why: AbortReason) =>
    `${database} rejects ${nameStatement(state, { txn, line })} ${ABORT_EXPLANATIONS[why]}.`;
  if (last.kind === 'answered' && last.isDuplicate)
    return `${describeError(last.line, 'duplicate')} The transaction stays open.`;
  if (last.kind === 'aborted') {
    if (statementErrors?.includes(last.why))
      return `${describeError(state.txns[txn]!.line, last.why)} The application rolls back.`;
    const cause = last.why === 'pattern' ? explainDangerousStructure(state, txn) : null;
    return `${database} aborts ${subject} ${cause ?? ABORT_EXPLANATIONS[last.why]}.`;
  }
  const clauses = events.flatMap((event) => describeEvent(state, event) ?? []);
  if (clauses.length === 0 && last.kind === 'answered') {
    if (!last.held) {
      const query = getQuery(state.program[txn]![last.line]!.at(-1)!);
      const verb = query?.kind === 'change' ? query.how : query?.kind;
      return `${subject} skips its ${verb?.toUpperCase() ?? 'statement'}, because the application’s condition is false.`;
    }
    const isNoOp = state.txns[txn]!.variables.changed;
    clauses.push(isNoOp ? 'writes the value that the row already has' : 'changes no row');
  }
  const queries = last.kind === 'answered' ? state.program[txn]![last.line]!.map(getQuery) : [];
  const usesNewest = queries.some((query) => query && isRelative(query));
  const missed = has('wrote') ? describeMissedWrites(state, txn, usesNewest) : '';
  return `${subject} ${formatList([...(has('resumed') ? ['resumes'] : []), ...clauses])}${missed}.`;
}
