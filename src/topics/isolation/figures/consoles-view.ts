import { capitalize } from '#core/format.ts';
import { getCapitalizedTxnName, getDisplayLines, getTxnName } from '../engine/captions.ts';
import { getVisibleVersions } from '../engine/executor.ts';
import { findWording } from '../engine/exploration/wording.ts';
import { formatCells, formatRowName } from '../engine/format-row.ts';
import { abbreviateLine } from '../engine/format-sql.ts';
import { findPendingLock, listBlockers } from '../engine/locks.ts';
import {
  getMiniValue,
  getMiniValuesByKey,
  INITIAL_WRITER,
  type IsolationEvent,
  isFinished,
  type State,
} from '../engine/state.ts';

export interface LineView {
  readonly text: string;
  /** Query result or “error”; empty until the line has completed. */
  readonly result: string;
  /**
   * CSS class: `next` is unsent, `now` just sent, `refused` aborted, and `plain` outside a replay.
   */
  readonly phase: 'plain' | 'next' | 'sent' | 'waits' | 'now' | 'refused';
}

export interface ConsoleView {
  readonly name: string;
  readonly status: string;
  /** Phrase for what the transaction would read now; empty if the case has no wording for it. */
  readonly snapshotSummary: string;
  readonly lines: readonly LineView[];
  /** Row key or other lock resource that the transaction waits for; `null` if not blocked. */
  readonly blockedOn: string | null;
}

export interface VersionView {
  readonly id: number;
  readonly value: string;
  /** Writer and commit status: “by Ann, not committed”. */
  readonly writerLabel: string;
  /** Whether the latest step wrote the version. */
  readonly isNew: boolean;
}

export interface RowView {
  readonly key: string;
  readonly title: string;
  /** Versions to draw, newest first. */
  readonly versions: readonly VersionView[];
}

/** Line from a console to the row version that it would read now. */
export interface VisibilityLink {
  readonly txn: number;
  readonly key: string;
  readonly version: number;
}

/** Arrow for an rw-conflict: `writer` overwrote data that `reader` read. */
export interface RwConflictView {
  readonly reader: number;
  readonly writer: number;
  readonly caption: string;
  /** Whether the arrow joins another head to tail. */
  readonly isChained: boolean;
}

export interface ConsolesView {
  readonly consoles: readonly ConsoleView[];
  readonly rows: readonly RowView[];
  readonly links: readonly VisibilityLink[];
  readonly rwConflicts: readonly RwConflictView[];
}

const STATUS_LABELS: Readonly<Record<State['txns'][number]['status'], string>> = {
  open: '',
  waiting: 'waits',
  committed: 'committed',
  'rolled back': 'rolled back',
  aborted: 'stopped',
};

/** Builds the view from the state and the events of each step so far, oldest first. */
export function createConsolesView(
  state: State,
  events: readonly (readonly IsolationEvent[])[],
): ConsolesView {
  const latestEvents = events.at(-1) ?? [];
  const links = listVisibilityLinks(state);
  return {
    consoles: state.txns.map((_, txn) =>
      createConsoleView(state, txn, events.flat(), latestEvents, links),
    ),
    rows: createRowViews(state, latestEvents),
    links,
    rwConflicts: listRwConflicts(state, events.flat(), latestEvents),
  };
}

/** Lists the tracked rw-conflicts, plus those of transactions that the latest step aborted. */
function listRwConflicts(
  state: State,
  past: readonly IsolationEvent[],
  latestEvents: readonly IsolationEvent[],
): readonly RwConflictView[] {
  const abortedTxns = latestEvents.flatMap((each) => (each.kind === 'aborted' ? [each.txn] : []));
  const dropped = past.flatMap((each) =>
    each.kind === 'depends' && [each.reader, each.writer].some((txn) => abortedTxns.includes(txn))
      ? [[each.reader, each.writer] as const]
      : [],
  );
  const all = [...state.rwConflicts, ...dropped];
  return all.map(([reader, writer]) => ({
    reader,
    writer,
    caption: `${getCapitalizedTxnName(state, reader)} read what ${getTxnName(state, writer)} then changed`,
    isChained: all.some(([from, to]) => from === writer || to === reader),
  }));
}

function createConsoleView(
  state: State,
  txn: number,
  past: readonly IsolationEvent[],
  events: readonly IsolationEvent[],
  links: readonly VisibilityLink[],
): ConsoleView {
  const { status, line } = state.txns[txn]!;
  const wording = findWording(state.wordingId);
  const lock = status === 'waiting' ? findPendingLock(state, txn) : undefined;
  const isSql = state.tables.some(({ name }) => name !== '');
  const texts = isSql ? state.program[txn]!.map(abbreviateLine) : getDisplayLines(state, txn);
  const lines = texts.map((text, i): LineView => {
    const isJustSent = events.some(
      (each) => each.kind === 'sent' && each.txn === txn && each.line === i,
    );
    const stopped = status === 'aborted' && line === i;
    const waits = status === 'waiting' && line === i;
    const phase = stopped
      ? 'refused'
      : waits
        ? 'waits'
        : isJustSent
          ? 'now'
          : i < line
            ? 'sent'
            : 'next';
    const result = i < line ? formatLineResult(past, txn, i, state) : stopped ? 'error' : '';
    return { text, result, phase };
  });
  return {
    name: wording?.names[txn] ?? String(txn + 1),
    status: STATUS_LABELS[status],
    snapshotSummary: describeSnapshot(state, txn, links),
    lines,
    blockedOn:
      lock && listBlockers(state, lock).length > 0 ? lock.resource.replace(/^row /, '') : null,
  };
}

/** Formats a line's query result, in the case's wording if it has one. */
function formatLineResult(
  past: readonly IsolationEvent[],
  txn: number,
  line: number,
  { wordingId }: State,
): string {
  const txnEvents = past.filter((each) => each.txn === txn);
  const to = txnEvents.findLastIndex((each) => each.kind === 'answered' && each.line === line);
  const answered = txnEvents[to];
  const describeRead = findWording(wordingId)?.describeRead;
  const read = txnEvents.slice(0, to).findLast(({ kind }) => kind === 'read' || kind === 'sent');
  if (describeRead && read?.kind === 'read') {
    return describeRead(getMiniValuesByKey(read.rows));
  }
  return answered?.kind === 'answered' ? answered.answers.join(',').replaceAll(',', ', ') : '';
}

function describeSnapshot(
  { rows, wordingId }: State,
  txn: number,
  links: readonly VisibilityLink[],
): string {
  const { describeRead, ownWriteSummary } = findWording(wordingId) ?? {};
  const txnLinks = links.filter((link) => link.txn === txn);
  if (!describeRead || txnLinks.length === 0) return '';
  const hasWritten = rows.some(({ versions }) => versions.some(({ writer }) => writer === txn));
  if (hasWritten && ownWriteSummary) return ownWriteSummary;
  const found = rows.flatMap(({ key, versions }) =>
    versions.flatMap(({ id, value }) =>
      txnLinks.some(({ version }) => version === id) ? [{ key, value }] : [],
    ),
  );
  const phrase = describeRead(getMiniValuesByKey(found));
  return phrase && `sees ${phrase}`;
}

/** Returns how many versions fit per row; the oldest are left out. */
const getMaxVersions = (rows: number): number => (rows > 2 ? 1 : 3);

function createRowViews(state: State, events: readonly IsolationEvent[]): readonly RowView[] {
  const wording = findWording(state.wordingId);
  return state.rows.map(({ table, key, versions }) => ({
    key,
    title: wording?.formatRow
      ? capitalize(wording.formatRow(key))
      : formatRowName(state, { table, key }),
    versions: versions
      .toReversed()
      .slice(0, getMaxVersions(state.rows.length))
      .map(({ id, value, writer }) => ({
        id,
        value:
          value === null
            ? 'deleted'
            : (wording?.formatValue?.(getMiniValue(value), key) ??
              formatCells(state, { table, key }, value)),
        writerLabel:
          writer === INITIAL_WRITER ? 'from the start' : formatWriterLabel(state, writer),
        isNew: events.some((each) => each.kind === 'wrote' && each.version === id),
      })),
  }));
}

function formatWriterLabel(state: State, txn: number): string {
  const { status } = state.txns[txn]!;
  const by = `by ${getTxnName(state, txn)}`;
  if (status === 'committed') return by;
  return isFinished(state.txns[txn]!) ? `${by}, taken back` : `${by}, not committed`;
}

/** Lists links for the transactions that have started and are neither blocked nor finished. */
const listVisibilityLinks = (state: State): readonly VisibilityLink[] =>
  state.txns.flatMap(({ status, line }, txn) =>
    status === 'open' && line > 0
      ? Object.entries(getVisibleVersions(state, txn)).flatMap(([key, version]) =>
          version === null ? [] : [{ txn, key, version }],
        )
      : [],
  );
