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

/** Text of a subquery, with parentheses nested once at most. */
const SUBQUERY = /(?<=\(\s*)select\b(?:[^()]|\([^()]*\))*(?=\))/i;
const EXTREME = /^select\s+(min|max)\(([^()]+)\)(.*)$/is;

/** Makes a write that picks its row in a subquery skip locked rows; `null` for another line. */
function skipLockedInSubquery(line: ProgramLine): ProgramLine | null {
  const [inner, outer, ...more] = line.statements;
  const sql = SUBQUERY.exec(line.text)?.[0].trim();
  if (inner?.kind !== 'select' || outer?.kind !== 'change' || more.length > 0 || !sql) return null;
  const [column] = (inner.keeps.kind === 'columns' && inner.keeps.columns) || [];
  const [, extreme, name, rest] = EXTREME.exec(sql) ?? [];
  const by = extreme && column?.by.kind === 'total' ? column.by.of : null;
  if (!by && (inner.limit === null || isAggregateQuery(inner))) return null;
  // A locking query cannot have an aggregate, so min(id) becomes ORDER BY id LIMIT 1.
  const isDown = extreme?.toLowerCase() === 'max';
  const head: Select = by
    ? {
        ...inner,
        keeps: { kind: 'columns', columns: [{ ...column!, by }] },
        order: [{ by, isDown }],
        limit: 1,
      }
    : inner;
  const headSql = by
    ? `SELECT ${name}${rest} ORDER BY ${name}${isDown ? ' DESC' : ''} LIMIT 1`
    : sql;
  const locked: Select = { ...head, lock: 'exclusive', ifLocked: 'skip' };
  const text = line.text.replace(SUBQUERY, () => withLock(headSql, locked, 'postgresql'));
  return { ...line, text, statements: [locked, outer] };
}

/** Adds FOR UPDATE SKIP LOCKED to queue reads (ORDER BY with LIMIT); `null` if not applicable. */
export function addSkipLocked({ config, lines }: RewriteInput): Rewrite | null {
  if (!hasRowLocks(config)) return null;
  if (config.system.startsWith('postgresql') && lines.flat().some(skipLockedInSubquery))
    return { lines: lines.map((each) => each.map((line) => skipLockedInSubquery(line) ?? line)) };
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
const PARENT_FILTER = /\bwhere\b.*?\b([a-z]\w*)_id["`\]]?\s*=\s*('[^']*'|[$:@]\w+|\d+|\?|%s)/is;

/** Infers the parent row and its locking SQL from a filter on a column such as `room_id`. */
function inferParentRow(
  lines: readonly ProgramLine[],
): { readonly name: string; readonly text: string } | null {
  const [, name, operand] = lines.map(({ text }) => PARENT_FILTER.exec(text)).find(Boolean) ?? [];
  if (!name) return null;
  // A position refers to another value in the new statement.
  const value = /^(?:\$\d+|\?|%s)$/.test(operand!) ? `:${name}_id` : operand;
  const plural = name.replace(/y$/i, 'ie').replace(/s$/i, 'se');
  const sql = `SELECT id FROM ${plural}s WHERE id = ${value} FOR UPDATE`;
  return { name: name.replaceAll('_', ' '), text: sql };
}

/** Prepends a lock on a common name, for transactions without a parent row. */
export function addAdvisoryLock({ config, lines }: RewriteInput): Rewrite | null {
  if (!hasRowLocks(config)) return null;
  const queries = lines.flatMap((txnLines) =>
    txnLines.flatMap(({ statements }) => statements.flatMap((each) => getQuery(each) ?? [])),
  );
  const name = queries.findLast(({ kind }) => kind !== 'lock')?.table ?? 'both';
  const isPostgresql = config.system.startsWith('postgresql');
  const text = isPostgresql
    ? `SELECT pg_advisory_xact_lock(hashtext('${name}'))`
    : `SELECT GET_LOCK('${name}', 10)`;
  const lock: ProgramLine = { text, line: null, statements: [{ kind: 'lock', table: null, name }] };
  const release = ` Continue only if GET_LOCK returns 1, and release it after COMMIT or ROLLBACK: SELECT RELEASE_LOCK('${name}').`;
  return {
    title: 'Take a common lock first',
    tradeoff: `Transactions then run one at a time, provided that every writer takes this lock.${isPostgresql ? '' : release}`,
    lines: lines.map((txnLines) => [lock, ...txnLines]),
  };
}

/** Prepends a lock on the parent row; `null` unless both transactions have the same. */
export function addParentLock({ config, lines }: RewriteInput): Rewrite | null {
  if (!hasRowLocks(config)) return null;
  const parents = lines.flatMap((txnLines) => inferParentRow(txnLines) ?? []);
  const [parent] = parents;
  if (!parent || parents[1]?.text !== parent.text) return null;
  return {
    title: `Lock the ${parent.name} first`,
    tradeoff: `Transactions on the same ${parent.name} then run one at a time, provided that every writer takes this lock. The row must exist; its table’s name is a guess.`,
    tables: [...config.script!.tables, PARENT_TABLE],
    lines: lines.map((txnLines, txn) => [
      { text: parents[txn]!.text, line: null, statements: [PARENT_LOCK] },
      ...txnLines,
    ]),
  };
}
