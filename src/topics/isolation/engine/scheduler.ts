import type { Step } from '#core/engine.ts';
import { createInitialRows, createTransaction, sendLine } from './executor.ts';
import { getQuery } from './format-sql.ts';
import { lowerStatement, MINI_TABLE } from './language/lower.ts';
import { ParseError, parseTransaction } from './language/parse.ts';
import { parseRule } from './language/rule.ts';
import type { Statement } from './language/statements.ts';
import {
  type AbortReason,
  createDraft,
  getMiniValue,
  type IsolationEvent,
  isFinished,
  listCommittedRows,
  type Refusal,
  type State,
} from './state.ts';
import type { Script } from './statements.ts';
import { findSystem } from './systems/levels.ts';

/**
 * Concurrent transactions, their initial rows, and the database system and isolation level to run
 * them on.
 */
export interface Config {
  /** Initial value of each row of the mini-language's table, by key. */
  readonly start: Readonly<Record<string, number>>;
  /**
   * Lines of each transaction, in the mini-language of `language/parse.ts`. With a `script` they
   * are only displayed.
   */
  readonly txns: readonly (readonly string[])[];
  /** Compiled SQL and its initial rows, which replace `start`. */
  readonly script?: Script;
  readonly system: string;
  readonly level: string;
  /** Level of each transaction, overriding `level`. */
  readonly levels?: readonly string[];
  /** Invariant over the final rows, such as `ann + bob >= 1`. */
  readonly rule?: string;
  /** ID of the case whose wording (`display/wording.ts`) the captions use. */
  readonly story?: string;
  /**
   * Present for typed SQL: the lines at which a run stops. On MySQL, MariaDB and SQLite, its client
   * also sends the lines after a duplicate key, whereas any other client rolls back after an error.
   * It still rolls back after SQLite's write on an outdated snapshot, since no later write could
   * succeed. A failed NOWAIT on MySQL or MariaDB stops the run, because the session would go on
   * without the row.
   */
  readonly refusals?: readonly Refusal[];
}

/** Throws `ParseError` if a line is malformed or the system does not support it. */
export function createInitialState(config: Config): State {
  const { txns, system, level, levels, rule, story, refusals } = config;
  if (rule && !config.script) parseRule(rule);
  const { tables, rows, program } = config.script ?? compileScript(config);
  if (config.script) assertLocksSupported(config.script, system);
  return {
    tables,
    program,
    ...(refusals && { refusals }),
    rows: createInitialRows(rows),
    nextId: rows.length,
    system,
    levels: txns.map((_, txn) => levels?.[txn] ?? level),
    lines: txns,
    rule: config.script ? null : (rule ?? null),
    wordingId: story ?? null,
    sendOrder: [],
    txns: txns.map(createTransaction),
    locks: [],
    siReadLocks: [],
    rwConflicts: [],
    clock: 0,
  };
}

/** Compiles the mini-language lines and initial rows. */
const compileScript = ({ start, txns, system }: Config): Script => ({
  tables: [MINI_TABLE],
  rows: Object.entries(start).map(([key, v]) => ({ table: '', key, value: { v }, times: 1 })),
  program: txns.map((lines, txn) => {
    try {
      const parsed = parseTransaction(lines, (statement) => assertSupported(statement, system));
      return parsed.map((line) => line.map(lowerStatement));
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      throw new ParseError(`Session ${txn + 1}, ${error.message}`);
    }
  }),
});

/** Throws `ParseError` if the system lacks the statement, or it is not modelled there. */
function assertSupported(statement: Statement, system: string): void {
  if (statement.kind === 'guard') {
    assertSupported(statement.does, system);
    return;
  }
  const { title, unsupported = [] } = findSystem(system) ?? {};
  const feature =
    statement.kind === 'select' && statement.lock
      ? 'row locks'
      : statement.kind === 'lock' && (statement.name === null ? 'table locks' : 'named locks');
  if (feature && unsupported.includes(feature))
    throw new ParseError(`${feature} are not available for ${title}.`);
}

/** Throws `ParseError` if the SQL uses locks that the system does not support. */
function assertLocksSupported({ program }: Script, system: string): void {
  const { title, unsupported = [] } = findSystem(system) ?? {};
  for (const query of program.flat(2).flatMap((each) => getQuery(each) ?? [])) {
    if (query.kind === 'select' && query.lock && unsupported.includes('row locks')) {
      throw new ParseError(`${title} has no FOR UPDATE.`);
    }
    if (query.kind === 'lock' && query.table && unsupported.includes('table locks')) {
      throw new ParseError(`LOCK TABLE is not simulated for ${title}.`);
    }
  }
}

/** Sends the transaction's next line without mutating `state`. */
export function stepTransaction(state: State, txn: number): Step<State, IsolationEvent> {
  const draft = createDraft(state);
  draft.sendOrder.push(txn);
  sendLine(draft, txn);
  const { events, ...next } = draft;
  return { state: next, events };
}

/** Whether the transaction is neither blocked nor finished, and has a line left. */
export const canSend = ({ txns, lines, stop }: State, txn: number): boolean =>
  !stop && txns[txn]!.status === 'open' && txns[txn]!.line < lines[txn]!.length;

/** Trace token of each abort reason. PostgreSQL reports two reasons with the same error. */
const ERROR_TOKENS: Readonly<Record<AbortReason, string>> = {
  newer: 'serialize',
  pattern: 'serialize',
  deadlock: 'deadlock',
  duplicate: 'duplicate',
  changed: 'changed',
  stale: 'stale',
  conflict: 'conflict',
  locked: 'locked',
};

/**
 * Converts one step's events to tokens: `1=50` (result), `2~` (wait), `1-` (false guard),
 * `2!deadlock` (abort), `2*` (duplicate key without an abort), `2?` (stop). A deadlock victim comes first, then the line just sent, then the resumed
 * lines, longest wait first.
 */
export function toTraceTokens(events: readonly IsolationEvent[]): readonly string[] {
  const rank = (event: IsolationEvent): number => {
    const { txn } = event;
    if (event.kind === 'aborted' && event.why === 'deadlock') return txn - 9;
    const resumed = events.find((each) => each.kind === 'resumed' && each.txn === txn);
    return resumed?.kind === 'resumed' && txn !== events[0]!.txn ? 1 + resumed.since : 0;
  };
  return events
    .filter((event, at) => {
      // A wait that ends within the same step is not observable.
      const resumesLater = () =>
        events.slice(at).some((e) => e.kind === 'resumed' && e.txn === event.txn);
      return event.kind !== 'waits' || !(event.again || resumesLater());
    })
    .sort((a, b) => rank(a) - rank(b))
    .map(toTraceToken)
    .filter((token) => token !== null);
}

function toTraceToken(event: IsolationEvent): string | null {
  const txnNumber = event.txn + 1;
  if (event.kind === 'waits') return `${txnNumber}~`;
  if (event.kind === 'aborted') return `${txnNumber}!${ERROR_TOKENS[event.why]}`;
  if (event.kind === 'stopped') return `${txnNumber}?`;
  if (event.kind !== 'answered') return null;
  if (event.isDuplicate) return `${txnNumber}*`;
  const answers = event.answers.length > 0 ? `=${event.answers.join(',')}` : '';
  return `${txnNumber}${answers}${event.held ? '' : '-'}`;
}

/** Tests of a token's kind. A query's result can contain the same signs. */
export const isAbortToken = (token: string): boolean => token[1] === '!';
export const isWaitToken = (token: string): boolean => token[1] === '~';
export const isDuplicateToken = (token: string): boolean => token[1] === '*';
export const isStopToken = (token: string): boolean => token[1] === '?';

/** Progress of one interleaving. */
export interface Execution {
  readonly state: State;
  /** Transaction IDs in the order in which their lines were actually sent. */
  readonly sendOrder: readonly number[];
  /** Tokens from `toTraceTokens`. */
  readonly trace: readonly string[];
  /** IDs of transactions that were scheduled while blocked, one entry per postponed line. */
  readonly deferredSends: readonly number[];
}

export const createExecution = (state: State): Execution => ({
  state,
  sendOrder: [],
  trace: [],
  deferredSends: [],
});

/** Sends the transaction's next line, or defers it until the transaction is unblocked. */
export function scheduleLine(run: Execution, txn: number): Execution {
  let next = run;
  if (canSend(run.state, txn)) next = sendAndTrace(run, txn);
  else if (!isFinished(run.state.txns[txn]!))
    next = { ...run, deferredSends: [...run.deferredSends, txn] };
  for (;;) {
    const at = next.deferredSends.findIndex((each) => canSend(next.state, each));
    if (at < 0) return next;
    next = sendAndTrace(
      { ...next, deferredSends: next.deferredSends.toSpliced(at, 1) },
      next.deferredSends[at]!,
    );
  }
}

function sendAndTrace(run: Execution, txn: number): Execution {
  const { state, events } = stepTransaction(run.state, txn);
  return {
    state,
    sendOrder: [...run.sendOrder, txn],
    trace: [...run.trace, ...toTraceTokens(events)],
    deferredSends: run.deferredSends.filter((each) => !isFinished(state.txns[each]!)),
  };
}

/** Schedules one line per entry of `order`, a list of 0-based transaction IDs. */
export const runInterleaving = (start: State, order: readonly number[]): Execution =>
  order.reduce(scheduleLine, createExecution(start));

/** Reruns each aborted transaction serially, and only once: a duplicate key would fail forever. */
export function retryAborted(run: Execution, from = 0): Execution {
  const txn = run.state.txns.findIndex(({ status }, each) => status === 'aborted' && each >= from);
  if (txn < 0) return run;
  const state = { ...run.state, txns: run.state.txns.with(txn, createTransaction()) };
  const order = state.lines[txn]!.map(() => txn);
  return retryAborted(order.reduce(scheduleLine, { ...run, state }), txn + 1);
}

const usesMiniLanguage = ({ tables }: State): boolean => tables[0]?.name === '';

/** Formats the committed rows as `x:70 y:50`, or for SQL tables as `stays: 4,7 | 4,9; fees: 1`. */
export function formatFinalRows(state: State): string {
  const rows = listCommittedRows(state);
  if (usesMiniLanguage(state))
    return rows.map(({ key, value }) => `${key}:${getMiniValue(value)}`).join(' ');
  return state.tables
    .map(({ name }) => {
      const tableRows = rows.filter(({ table }) => table === name);
      return `${name}: ${tableRows
        .map(({ value }) => Object.values(value).join(','))
        .sort()
        .join(' | ')}`;
    })
    .join('; ');
}
