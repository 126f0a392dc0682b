import { greatest } from 'd3-array';
import { formatCount } from '#core/format.ts';
import { getTxnName } from '../../engine/captions.ts';
import { findParentRow, formatValue, getSchema } from '../../engine/display/schemas.ts';
import { formatLinesAsSql, isCompiledSql } from '../../engine/display/statement-sql.ts';
import { findWording } from '../../engine/display/wording.ts';
import { getQuery } from '../../engine/format-sql.ts';
import { findPendingLock, listBlockers } from '../../engine/locks.ts';
import type { AbortReason, IsolationEvent, State } from '../../engine/state.ts';
import { listSteps } from '../../engine/steps.ts';
import { isAggregateQuery } from '../../engine/walk.ts';
import { LINE_CHARS, truncate, wrapSql } from './wrap-sql.ts';

export interface StatementView {
  /** Wrapped SQL. The result stands at the end of the last line, which may be empty for it. */
  readonly lines: readonly string[];
  /** Position in the order of execution, from 1; `null` until the statement is sent. */
  readonly position: number | null;
  readonly result: string;
  readonly phase: 'later' | 'next' | 'done' | 'waiting' | 'failed';
  /** Whether the latest step sent, resumed or aborted the statement. */
  readonly isCurrent: boolean;
}

export interface SessionView {
  readonly title: string;
  readonly status: string;
  readonly statements: readonly StatementView[];
}

const POSTGRESQL_ERRORS: Partial<Record<AbortReason, string>> = {
  newer: '40001',
  pattern: '40001',
  deadlock: '40P01',
  duplicate: '23505',
  locked: '55P03',
};
const INNODB_ERRORS: Partial<Record<AbortReason, string>> = {
  deadlock: '1213',
  duplicate: '1062',
  changed: '1020',
};

/** Characters that are kept free for a short result, and for a result with several values. */
const RESULT_CHARS = { short: 12, long: 20 };

function formatError(system: string, reason: AbortReason): string {
  if (system.startsWith('postgresql')) return `error ${POSTGRESQL_ERRORS[reason]}`;
  return `error ${(/^(mysql|mariadb)/.test(system) && INNODB_ERRORS[reason]) || ''}`.trim();
}

/** Formats the outcome of a line from its events. */
function formatResult(state: State, events: readonly IsolationEvent[]): string {
  const last = events.at(-1);
  if (last?.kind === 'aborted') return formatError(state.system, last.why);
  if (last?.kind === 'stopped') return 'stopped';
  if (last?.kind !== 'answered') return last ? 'waiting…' : '';
  if (last.isDuplicate) return formatError(state.system, 'duplicate');
  if (!last.held) return 'skipped';
  const query = state.program[last.txn]![last.line]!.map(getQuery).findLast(Boolean);
  if (!query || query.kind === 'lock') return 'done';
  if (query.kind !== 'select')
    return formatCount(events.filter(({ kind }) => kind === 'wrote').length, 'row');
  const rows = events.findLast((event) => event.kind === 'read')!.rows.filter(({ value }) => value);
  const schema = getSchema(state.wordingId);
  const answer = last.answers.at(-1) ?? 'none';
  if (isCompiledSql(state)) {
    if (answer === 'null' || (answer === 'none' && isAggregateQuery(query))) return 'returns null';
    return /^(none|,*)$/.test(answer) || (rows.length > 1 && answer.includes('|'))
      ? formatCount(rows.length, 'row')
      : truncate(`returns ${answer.replaceAll(',', ', ')}`, RESULT_CHARS.long);
  }
  if (!query.keys && schema.countsRows && !query.lock) return `returns ${rows.length}`;
  if (!query.keys || rows.length === 0 || findParentRow(schema, rows[0]!.key))
    return formatCount(rows.length, 'row');
  const values = rows.map(({ value }) => formatValue(schema, value!.v));
  return truncate(`returns ${values.join(', ')}`, RESULT_CHARS.long);
}

function formatStatus(state: State, txn: number): string {
  const { status } = state.txns[txn]!;
  if (state.stop?.txn === txn) return 'stopped';
  if (status === 'open') return state.sendOrder.includes(txn) ? 'in transaction' : 'not started';
  if (status !== 'waiting') return status;
  return `waiting for ${listBlockers(state, findPendingLock(state, txn)!).map(getTxnName)[0]}`;
}

/** Characters of a shortened statement and its result, which share a line on a phone. */
const SHORT_LINE_CHARS = 32;

function shorten(statement: StatementView): StatementView {
  const sql = statement.lines.filter((line) => !line.startsWith('--')).join(' ');
  const line = truncate(sql.trim(), SHORT_LINE_CHARS - statement.result.length);
  const isWordCut = line.endsWith('…') && sql[line.length - 1] !== ' ';
  return { ...statement, lines: [isWordCut ? line.replace(/ \S*$/, '…') : line] };
}

/** Returns the statement that a brief list shows in full: the longest one of this step. */
function findFocus(sessions: readonly SessionView[]): StatementView {
  const all = sessions.flatMap(({ statements }) => statements);
  const current = all.filter(({ isCurrent }) => isCurrent);
  return greatest(current, ({ lines }) => lines.length) ?? all[0]!;
}

/** Shortens all statements but the current one to a line, or with `omitsOthers` leaves them out. */
export function abridgeSessions(
  sessions: readonly SessionView[],
  omitsOthers: boolean,
): readonly SessionView[] {
  const focus = findFocus(sessions);
  return sessions.map((session) => ({
    ...session,
    statements: session.statements.flatMap((statement) => {
      if (statement === focus) return statement;
      return omitsOthers ? [] : shorten(statement);
    }),
  }));
}

/** Wraps each line of a transaction, with its guard as a comment above it. */
export const listWrappedSql = (state: State, txn: number): readonly (readonly string[])[] =>
  formatLinesAsSql(state, txn).map(({ guard, statements }) => [
    ...(guard ? wrapSql(`if ${guard}:`).map((line) => `-- ${line}`) : []),
    ...statements.flatMap(wrapSql),
  ]);

/** Builds the sessions of a state. `usesSourceLines` shows the mini-language instead of SQL. */
export function createSessionsView(state: State, usesSourceLines = false): readonly SessionView[] {
  const steps = listSteps(state);
  const entries = steps.flatMap(({ events }, step) => events.map((event) => ({ event, step })));
  return state.txns.map(({ status, line: nextLine }, txn) => {
    /** Events of each line in the latest attempt. */
    const byLine: (typeof entries)[] = [];
    for (const entry of entries.filter(({ event }) => event.txn === txn)) {
      if (entry.event.kind === 'sent') byLine.splice(entry.event.line, Infinity, []);
      if (entry.event.kind !== 'depends') byLine.at(-1)!.push(entry);
    }
    const texts = usesSourceLines
      ? state.lines[txn]!.map((line) => [line])
      : listWrappedSql(state, txn);
    const statements = texts.map((lines, index): StatementView => {
      const own = byLine[index] ?? [];
      const query = getQuery(state.program[txn]![index]![0]!);
      const hasLongResult =
        query?.kind === 'select' && (isCompiledSql(state) || (query.keys?.length ?? 0) > 1);
      const room = LINE_CHARS - lines.at(-1)!.length;
      const phases = { open: 'next', waiting: 'waiting', aborted: 'failed' } as const;
      const current = phases[status as keyof typeof phases] ?? 'later';
      const last = own.at(-1)?.event;
      const hasFailed = last?.kind === 'stopped' || (last?.kind === 'answered' && last.isDuplicate);
      const phase = index < nextLine ? 'done' : index === nextLine ? current : 'later';
      return {
        lines: room < RESULT_CHARS[hasLongResult ? 'long' : 'short'] ? [...lines, ''] : lines,
        position: own[0] ? own[0].step + 1 : null,
        result: formatResult(
          state,
          own.map(({ event }) => event),
        ),
        phase: hasFailed ? 'failed' : phase,
        isCurrent: own.at(-1)?.step === steps.length - 1,
      };
    });
    const owner = findWording(state.wordingId)?.owners?.[txn];
    return {
      title: owner ? `${getTxnName(txn)}: ${owner}` : `Session ${getTxnName(txn)}`,
      status: formatStatus(state, txn),
      statements,
    };
  });
}
