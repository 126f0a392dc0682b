import type { SlicedTask } from '#core/slices.ts';
import { describeSqlAnomaly } from '../../engine/describe-anomaly.ts';
import { getQuery } from '../../engine/format-sql.ts';
import { runAllInterleavings, type Tally, tallyOutcomes } from '../../engine/interleavings.ts';
import { createInitialState, runInterleaving, stepTransaction } from '../../engine/scheduler.ts';
import type { Outcome } from '../../engine/serializability.ts';
import { listConjuncts } from '../../engine/walk.ts';
import { type CompiledSql, compileSql } from './compile.ts';
import { findSqlFixes, type SqlFix } from './fixes/find-fixes.ts';

/** Result of running all interleavings of two SQL transactions. */
export interface SqlAnalysis {
  readonly compiled: CompiledSql;
  readonly outcomes: readonly Outcome[];
  readonly tally: Tally;
  /**
   * Interleavings with non-serializable rows, plus those with non-serializable reads if a
   * transaction is a read-only report.
   */
  readonly anomalyCount: number;
  readonly headline: string;
  readonly summary: string;
  readonly fixes: readonly SqlFix[];
}

/** Whether a transaction consists of several selects only, so that read anomalies count. */
const hasReport = ({ lines }: CompiledSql): boolean =>
  lines.some((txnLines) => {
    const queries = txnLines.flatMap(({ statements }) =>
      statements.flatMap((each) => getQuery(each) ?? []),
    );
    return queries.length > 1 && queries.every(({ kind }) => kind === 'select');
  });

/** Names the first line whose guard is false in every interleaving. */
function describeUnreachableLine(
  { lines, config }: CompiledSql,
  outcomes: readonly Outcome[],
): string {
  const line = lines[0]!.find(({ statements }, at) => {
    const isGuarded = statements.some(
      (each) => each.kind === 'guard' && each.does.kind !== 'rollback',
    );
    return (
      isGuarded &&
      outcomes.every(
        ({ trace }) =>
          trace
            .filter((token) => token.startsWith('1') && !token.endsWith('~'))
            [at]?.endsWith('-') ?? true,
      )
    );
  });
  const where = line ? ` Line ${line.line} is never sent, whatever the rows are.` : '';
  const isNull = /[=<>]\s*null\b/i.test(
    config.txns
      .flat()
      .join(' ')
      .replace(/\bset\b.*?\bwhere\b/gi, ''),
  );
  return `Nothing was tried out.${where}${isNull ? ' “= NULL” finds no row; IS NULL does.' : ''}`;
}

/**
 * Finds a conditional write that affects no row after the other transaction, and the `next` write
 * that is sent regardless.
 */
function findUncheckedWrite({ lines, config }: CompiledSql): { line: number; next: number } | null {
  let { state } = runInterleaving(
    createInitialState(config),
    lines[0]!.map(() => 0),
  );
  for (const [at, { line, statements }] of lines[1]!.entries()) {
    const step = stepTransaction(state, 1);
    state = step.state;
    const [change] = statements.map(getQuery);
    const hasWritten = step.events.some(({ kind }) => kind === 'wrote');
    const isConditional =
      change?.kind === 'change'
        ? listConjuncts(change.where).length > (change.keys ? 1 : 0)
        : change?.kind === 'insert' && change.ifThere === 'ignore';
    if (statements.length > 1 || hasWritten || !isConditional) continue;
    const next = lines[1]!
      .slice(at + 1)
      .find((each) => ['insert', 'change'].includes(each.statements[0]!.kind));
    if (line && next?.line) return { line, next: next.line };
  }
  return null;
}

function describeSafeResult({ orders, waits, aborts }: Tally): string {
  if (aborts > 0)
    return `In ${aborts} of ${orders} timings one of the two gets an error, which your program has to catch.`;
  return waits > 0
    ? `In ${waits} of ${orders} timings one waits for the other.`
    : 'Nobody has to wait.';
}

/** Analyzes two transactions, or one against itself. Throws `ParseError` on unsupported input. */
export function* analyzeSql(
  texts: readonly string[],
  system: string,
  level: string,
): SlicedTask<number, SqlAnalysis> {
  const compiled = yield* compileSql(texts, system, level);
  const outcomes = yield* runAllInterleavings(compiled.config);
  const tally = tallyOutcomes(outcomes);
  const reads = hasReport(compiled) ? tally.wrong.reads : 0;
  const anomalyCount = tally.wrong.state + reads;
  const common = { compiled, outcomes, tally, anomalyCount };
  if (!compiled.isViable) {
    return {
      ...common,
      headline: 'A statement is never sent.',
      summary: describeUnreachableLine(compiled, outcomes),
      fixes: [],
    };
  }
  if (anomalyCount === 0) {
    const unchecked = findUncheckedWrite(compiled);
    return unchecked
      ? {
          ...common,
          headline: `Line ${unchecked.next} is sent in any case.`,
          summary: `Line ${unchecked.next} is sent also where line ${unchecked.line} changes no row: look at the number of changed rows before it. Timing changes nothing here.`,
          fixes: [],
        }
      : {
          ...common,
          headline: 'No timing goes wrong.',
          summary: describeSafeResult(tally),
          fixes: [],
        };
  }
  const fixes = yield* findSqlFixes(
    compiled.config,
    ({ wrong }) => wrong.state + (reads > 0 ? wrong.reads : 0) > 0,
  );
  const [one, other] = compiled.config.txns.map((lines) => lines.join('\n'));
  const subject = one === other ? 'two of these' : 'both';
  const frequency = `This happens in ${anomalyCount} of ${tally.orders} possible timings.`;
  if (tally.wrong.state === 0) {
    const summary = `If ${subject} run at once, the report can have numbers that were never there together. ${frequency}`;
    return { ...common, headline: 'The report can be wrong.', summary, fixes };
  }
  const { headline, actual, expected } = describeSqlAnomaly(compiled.config, outcomes, tally);
  const summary = `If ${subject} run at once, the second can look before the first has committed: ${actual}, and ${expected}. ${frequency}`;
  return { ...common, headline, summary, fixes };
}
