import { runInSlices, type SlicedTask } from '#core/slices.ts';
import { type Exploration, toConfig } from '../engine/exploration/setup.ts';
import { getQuery } from '../engine/format-sql.ts';
import type { Tally } from '../engine/interleavings.ts';
import { analyzeSetupSliced } from '../engine/simulator/setup.ts';
import { findSqlFixes, type SqlFix } from '../paste/sql/fixes/find-fixes.ts';
import { formatGuard } from '../paste/sql/format.ts';
import { withLevel } from '../paste/sql/set-level.ts';
import { formatUniqueIndex, parseEditedSql } from './edited-sql.ts';

export interface SqlRewrite {
  readonly title: string;
  readonly exploration: Exploration;
}

const DECLARATION = /^\s*(?:alter table|create unique index)\b[^;]*;/gim;

const toPortableKey = (sql: string): string =>
  sql.replace(/^alter table (\S+) add unique \((.*)\);$/, (_, table, columns) =>
    formatUniqueIndex(table, columns),
  );

/** Formats a fix for the editors, with the declarations and levels of the SQL that it replaces. */
function formatFix({ config, setupSql }: SqlFix, { own, system, second }: Exploration): string[] {
  return config.txns.map((lines, txn) => {
    const statements = lines.flatMap((text, i) => {
      const line = config.script!.program[txn]![i]!;
      const guard = formatGuard(line);
      const sql = guard && !getQuery(line[0]!) ? 'ROLLBACK' : text.replace(/;\s*$/, '');
      return [...(guard ? [`-- if ${guard}:`] : []), `${sql};`];
    });
    const body = ['BEGIN;', ...statements].join('\n');
    return [
      ...(own!.texts[txn]!.match(DECLARATION) ?? []),
      ...(setupSql && txn === 0 ? [toPortableKey(`${setupSql};`)] : []),
      second && txn === 1 ? withLevel(body, system, second) : body,
    ].join('\n');
  });
}

/** Formats each interleaving's verdict and final rows, without a table that a fix adds for its lock. */
function* formatOutcomes(fixed: Exploration, { own }: Exploration): SlicedTask<number, string> {
  const isOriginal = (rows: string) =>
    own!.script!.tables.some(({ name }) => rows.startsWith(`${name}: `));
  const { outcomes } = yield* analyzeSetupSliced(fixed);
  return outcomes
    .map(({ left, verdict }) => `${left.split('; ').filter(isOriginal).sort()} ${verdict}`)
    .join();
}

/** Lists the rewrites that remove every anomaly of edited SQL, and that do so as they are printed. */
export async function listRewrites(
  current: Exploration,
  isCancelled: () => boolean,
): Promise<readonly SqlRewrite[]> {
  const hasAnomaly = ({ nearest }: Tally) => nearest !== null;
  const fixes = await runInSlices(findSqlFixes(toConfig(current), hasAnomaly), { isCancelled });
  const format = (fixed: Exploration) =>
    runInSlices(formatOutcomes(fixed, current), { isCancelled });
  const rewrites: SqlRewrite[] = [];
  for (const fix of fixes.filter(({ id }) => id !== 'level')) {
    const { txns, script } = fix.config;
    const intended = { ...current, own: { ...current.own!, txns, script: script! } };
    const exploration = await parseEditedSql(formatFix(fix, current), intended);
    if (!('message' in exploration) && (await format(exploration)) === (await format(intended)))
      rewrites.push({ title: fix.title, exploration });
  }
  return rewrites;
}
