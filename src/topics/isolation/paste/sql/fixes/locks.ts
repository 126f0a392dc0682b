import { getQuery } from '../../../engine/format-sql.ts';
import type { Config } from '../../../engine/scheduler.ts';
import type { Query, Select, Statement, Table } from '../../../engine/statements.ts';
import { findSystem } from '../../../engine/systems/levels.ts';
import { isAggregateQuery } from '../../../engine/walk.ts';
import type { ProgramLine } from '../program.ts';
import type { Rewrite, RewriteInput } from './rewrite.ts';

const withQuery = (statement: Statement, query: Query): Statement =>
  statement.kind === 'guard'
    ? { ...statement, does: withQuery(statement.does, query) }
    : { ...query, ...(statement.isJoined && { isJoined: true as const }) };

/** Replaces the locking clause at the end of the user's SQL. */
function withLock(text: string, select: Select, system: string): string {
  const { lock, ifLocked } = select;
  const unlocked = text
    .replace(/;\s*$/, '')
    .replace(/\s+(?:for\s+(?:update|share|no key update)|lock in share mode)\b.*$/is, '');
  const shared = system.startsWith('mariadb') ? 'LOCK IN SHARE MODE' : 'FOR SHARE';
  const skip = ifLocked === 'skip' ? ' SKIP LOCKED' : '';
  const locked = (sql: string) => `${sql} ${lock === 'share' ? shared : 'FOR UPDATE'}${skip}`;
  // PostgreSQL allows no aggregate in a locking query.
  const needsSubquery = isAggregateQuery(select) && system.startsWith('postgresql');
  const [, columns, rest] =
    (needsSubquery && /^\s*(select\s+.+?\s+from\s+)(.+)$/is.exec(unlocked)) || [];
  return columns ? `${columns}(${locked(`SELECT * FROM ${rest}`)}) AS locked` : locked(unlocked);
}

/** Applies `edit` to each single-statement line; a result of `null` keeps the line. */
function rewriteLocks(
  lines: readonly ProgramLine[],
  system: string,
  edit: (query: Query) => Select | null,
): readonly ProgramLine[] {
  return lines.map((line) => {
    const [only, ...more] = line.statements;
    const query = more.length === 0 ? getQuery(only!) : null;
    const rewritten = query && edit(query);
    if (!rewritten) return line;
    return {
      ...line,
      statements: [withQuery(only!, rewritten)],
      text: withLock(line.text, rewritten, system),
    };
  });
}

const hasWrites = (lines: readonly ProgramLine[]): boolean =>
  lines.some(({ statements }) =>
    statements.some((each) => ['change', 'insert'].includes(getQuery(each)?.kind ?? '')),
  );

const hasRowLocks = ({ system }: Config): boolean =>
  !findSystem(system)!.unsupported.includes('row locks');

/**
 * Makes plain selects lock: FOR SHARE if a transaction is read-only, else FOR UPDATE. Returns
 * `null` if not applicable.
 */
export function addForUpdate({ config, lines }: RewriteInput): Rewrite | null {
  if (!hasRowLocks(config)) return null;
  const isReport = !lines.every(hasWrites);
  const lock = (query: Query) =>
    query.kind === 'select' && !query.lock
      ? ({ ...query, lock: isReport ? 'share' : 'exclusive' } as const)
      : null;
  const rewritten = lines.map((txnLines) => rewriteLocks(txnLines, config.system, lock));
  return rewritten.flat().every((line, i) => line === lines.flat()[i])
    ? null
    : { lines: rewritten };
}

/** Adds FOR UPDATE SKIP LOCKED to queue reads (ORDER BY with LIMIT); `null` if not applicable. */
export function addSkipLocked({ config, lines }: RewriteInput): Rewrite | null {
  if (!hasRowLocks(config)) return null;
  const isQueue = (query: Query): query is Select =>
    query.kind === 'select' && query.limit !== null && !query.keys;
  if (
    !lines.flat().some(({ statements }) =>
      statements.some((s) => {
        const q = getQuery(s);
        return q && isQueue(q) && q.order.length > 0;
      }),
    )
  )
    return null;
  const skip = (query: Query) =>
    isQueue(query) ? ({ ...query, lock: 'exclusive', ifLocked: 'skip' } as const) : null;
  return { lines: lines.map((txnLines) => rewriteLocks(txnLines, config.system, skip)) };
}

/** Synthetic table with the row that all transactions lock first. */
export const PARENT_TABLE: Table = { name: 'parent', key: ['id'] };
const PARENT_LOCK: Select = {
  kind: 'select',
  table: 'parent',
  keys: [[{ kind: 'value', value: 1 }]],
  where: {
    kind: 'pair',
    sign: '=',
    left: { kind: 'name', name: 'id' },
    right: { kind: 'value', value: 1 },
  },
  lock: 'exclusive',
  ifLocked: 'wait',
  keeps: { kind: 'columns', columns: [] },
  order: [],
  limit: null,
};
/** Infers the parent row and its locking SQL from a comparison on a column such as `room_id`. */
function inferParentRow(
  lines: readonly ProgramLine[],
): { readonly name: string; readonly text: string } | null {
  const text = lines.map((line) => line.text).join('\n');
  const [, name, value] = /\b([a-z]\w*)_id["`\]]?\s*=\s*('[^']*'|[$:@]?\w+|\?)/i.exec(text) ?? [];
  if (!name) return null;
  const plural = name.replace(/y$/i, 'ie').replace(/s$/i, 'se');
  const sql = `SELECT id FROM ${plural}s WHERE id = ${value} FOR UPDATE`;
  return { name: name.replaceAll('_', ' '), text: sql };
}

/** Prepends a lock on a common name, for transactions without a parent row. */
function addAdvisoryLock({ config, lines }: RewriteInput): Rewrite {
  const queries = lines.flatMap((txnLines) =>
    txnLines.flatMap(({ statements }) => statements.flatMap((each) => getQuery(each) ?? [])),
  );
  const name = queries.findLast(({ kind }) => kind !== 'lock')?.table ?? 'both';
  const isPostgresql = config.system.startsWith('postgresql');
  const text = isPostgresql
    ? `SELECT pg_advisory_xact_lock(hashtext('${name}'))`
    : `SELECT GET_LOCK('${name}', 10)`;
  const lock: ProgramLine = { text, line: null, statements: [{ kind: 'lock', table: null, name }] };
  const release = ` After COMMIT it has to be given back: SELECT RELEASE_LOCK('${name}').`;
  return {
    title: 'Take a common lock first',
    tradeoff: `Whoever takes the same lock waits in turn, and every program has to do it.${isPostgresql ? '' : release}`,
    lines: lines.map((txnLines) => [lock, ...txnLines]),
  };
}

/**
 * Prepends a lock on the parent row, or else an advisory lock; `null` if the system has no row
 * locks.
 */
export function addParentLock(input: RewriteInput): Rewrite | null {
  const { config, lines } = input;
  if (!hasRowLocks(config)) return null;
  const parents = lines.flatMap((txnLines) => inferParentRow(txnLines) ?? []);
  const [parent] = parents;
  if (!parent || parents.length < lines.length) return addAdvisoryLock(input);
  return {
    title: `Lock the ${parent.name} first`,
    tradeoff: `Whoever locks the same ${parent.name} waits in turn, and every program has to do it.`,
    tables: [...config.script!.tables, PARENT_TABLE],
    lines: lines.map((txnLines, txn) => [
      { text: parents[txn]!.text, line: null, statements: [PARENT_LOCK] },
      ...txnLines,
    ]),
  };
}
