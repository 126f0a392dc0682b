import type { Config } from '../../../engine/scheduler.ts';
import type { Statement } from '../../../engine/statements.ts';
import { formatGuard } from '../format.ts';
import { restoreParameters } from '../parameters.ts';
import type { ProgramLine } from '../program.ts';
import { describeLevelPlacement, formatLevelStatement } from '../set-level.ts';
import type { SqlFix } from './find-fixes.ts';

/** SQL to copy, with its location: “Instead of lines 2 to 4”. The location may be empty. */
export interface SqlPatch {
  readonly location: string;
  readonly sql: string;
}

const addSemicolon = (sql: string): string => (sql.startsWith('--') ? sql : `${sql};`);

/** Joins a line's guard and text. */
const getComparisonKey = (text: string, statements: readonly Statement[]): string =>
  `${formatGuard(statements) ?? ''}\n${text}`;

/**
 * Returns the patch for the lines that a fix changes in one transaction; `null` if there are none.
 */
function diffTransaction(
  before: readonly ProgramLine[],
  { txns, script }: Config,
  txn: number,
): SqlPatch | null {
  const after = txns[txn]!.map((text, at) => ({ text, statements: script!.program[txn]![at]! }));
  const [oldKeys, newKeys] = [before, after].map((lines) =>
    lines.map(({ text, statements }) => getComparisonKey(text, statements)),
  );
  const maxCommon = Math.min(oldKeys!.length, newKeys!.length);
  let start = 0;
  while (start < maxCommon && oldKeys![start] === newKeys![start]) start += 1;
  let end = 0;
  while (end < maxCommon - start && oldKeys!.at(-1 - end) === newKeys!.at(-1 - end)) end += 1;
  const changed = after.slice(start, after.length - end);
  if (changed.length === 0) return null;
  const originals = before.map(({ text, parameterizedSql }) => parameterizedSql ?? text);
  let lastCondition: string | null = null;
  const sql = changed.flatMap(({ text, statements }) => {
    const condition = formatGuard(statements);
    const isNew = condition !== null && condition !== lastCondition && !text.startsWith('--');
    lastCondition = condition;
    const original = before.find((line) => line.text === text)?.parameterizedSql;
    return [
      ...(isNew ? [`-- in your program, only if ${condition}:`] : []),
      addSemicolon(original ?? restoreParameters(text, originals)),
    ];
  });
  const removed = before.slice(start, before.length - end);
  return { location: formatLocation(removed, before[start]), sql: sql.join('\n') };
}

function formatLocation(removed: readonly ProgramLine[], next: ProgramLine | undefined): string {
  const from = (removed[0] ?? next)?.line ?? null;
  if (from === null) return '';
  if (removed.length === 0) return `Before line ${from}`;
  const last = removed.findLast(({ line }) => line !== null)!;
  const to = last.endLine ?? last.line;
  return to === from ? `Instead of line ${from}` : `Instead of lines ${from} to ${to}`;
}

/** Returns the SQL that a fix adds or changes: a constraint, statements, or the level. */
export function createPatch(
  { id, setupSql, violationsQuery, config }: SqlFix,
  lines: readonly (readonly ProgramLine[])[],
): SqlPatch {
  if (id === 'level') {
    const { system, level } = config;
    return {
      location: describeLevelPlacement(system, level),
      sql: addSemicolon(formatLevelStatement(system, level)),
    };
  }
  if (setupSql) {
    const sql = [
      ...(violationsQuery ? [`-- First resolve what this finds: ${violationsQuery};`] : []),
      setupSql,
    ];
    return { location: 'Once, for the table', sql: sql.map(addSemicolon).join('\n') };
  }
  const changes = lines.flatMap((txnLines, txn) => diffTransaction(txnLines, config, txn) ?? []);
  const [first, ...others] = changes;
  if (!first) return { location: '', sql: '' };
  if (others.every(({ sql }) => sql === first.sql)) {
    const more = new Set(
      others.map(({ location }) => location.replace(/^(?:Instead of|Before) /, '')),
    );
    const also = [...more].filter((where) => !first.location.endsWith(where));
    return { location: [first.location, ...also].join(' and '), sql: first.sql };
  }
  const sql = changes.map((each) =>
    each.location ? `-- ${each.location}:\n${each.sql}` : each.sql,
  );
  return { location: '', sql: sql.join('\n') };
}
