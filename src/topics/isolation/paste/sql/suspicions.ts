import type { SlicedTask } from '#core/slices.ts';
import { getQuery } from '../../engine/format-sql.ts';
import { ParseError } from '../../engine/language/parse.ts';
import type { Query, UpdateOrDelete } from '../../engine/statements.ts';
import { listAggregates, walkExpression } from '../../engine/walk.ts';
import type { CompiledSql, SqlInput } from './compile.ts';
import { isQuantity } from './computed-values.ts';
import { type Diagnosis, describeFinding } from './describe-finding.ts';
import { getWorstRun, runVariants, type VariantRun } from './explore.ts';
import { mentions } from './inserted-keys.ts';
import type { ProgramLine } from './program.ts';
import { listQueries } from './tables.ts';
import { NEW_KEY } from './value-chooser.ts';

/* Races that no run shows, because they depend on something that the text leaves out. */

const getLineQuery = ({ statements }: ProgramLine): Query | null => getQuery(statements.at(-1)!);

/** Whether an update tests a column that it sets, as a compare-and-set does. */
const isConditional = ({ sets, where }: UpdateOrDelete): boolean =>
  Object.keys(sets).some((column) => mentions(where, column));

/** Whether a line writes without a condition: in its SQL, in the client, or denied by “always”. */
function isBlindWrite(line: ProgramLine, before: readonly ProgramLine[]): boolean {
  const write = getLineQuery(line);
  const isGuarded = line.statements[0]!.kind === 'guard';
  const inheritsCondition = isGuarded && before.some(({ source }) => source?.condition);
  if (line.statements.length > 1 || line.source?.condition || inheritsCondition) return false;
  if (write?.kind === 'insert') return write.ifThere === 'fail' && !write.where;
  return write?.kind === 'change' && !isConditional(write);
}

/** Finds a read that can be stale before a write whose condition, if any, the text omits. */
function describeStaleRead({ compiled, tally, finding }: VariantRun): Diagnosis | null {
  if (finding === 'unviable') return null;
  for (const lines of compiled.lines) {
    for (const [at, read] of lines.entries()) {
      const query = getLineQuery(read);
      const write = lines.find((line, i) => i > at && isBlindWrite(line, lines.slice(0, i)));
      if (query?.kind !== 'select' || !write) continue;
      const isUnprotected =
        read.isAutocommit &&
        [write, ...lines.slice(0, at)]
          .map(getLineQuery)
          .some((each) => each?.kind !== 'select' && each?.table === query.table);
      if (!isUnprotected && (query.lock || tally.wrong.reads === 0)) continue;
      return {
        headline: 'Possible check-then-act race.',
        summary: `The result of line ${read.line} can be stale when line ${write.line} is sent, which is a race if your program decides or computes anything from it.`,
        remedy: `Write the program’s condition above line ${write.line}, as in “-- if count < 30:”, to get verified fixes. If it has none, write “-- always”.`,
      };
    }
  }
  return null;
}

/** Finds a sum that can be stale when a row is added to it, with an amount that the text omits. */
function describeOpenAmount({ compiled, tally }: VariantRun): Diagnosis | null {
  if (tally.wrong.reads === 0) return null;
  const queries = listQueries(compiled.transactions);
  for (const insert of queries.filter((query) => query.kind === 'insert')) {
    const sums = queries.flatMap((query) =>
      query.table === insert.table ? listAggregates(query, 'sum') : [],
    );
    const column = Object.keys(insert.cells).find(
      (name) =>
        sums.some((sum) => mentions(sum, name)) &&
        [...walkExpression(insert.cells[name]!)].some(({ kind }) => kind === 'given'),
    );
    if (column)
      return {
        headline: 'Possible write skew.',
        summary: `Both transactions can read the sum of ${column} before either adds its row. Whether that breaks a limit depends on the inserted ${column}, which is not in the text.`,
        remedy: `Write a typical ${column} into the INSERT to get verified fixes.`,
      };
  }
  return null;
}

/** Finds a quantity that is overwritten, although the text has no read of it. */
function describeOverwrite({ lines }: CompiledSql): Diagnosis | null {
  for (const txnLines of lines) {
    for (const [at, line] of txnLines.entries()) {
      const query = getLineQuery(line);
      if (query?.kind !== 'change' || !isBlindWrite(line, [])) continue;
      if (txnLines.slice(0, at).some((each) => getLineQuery(each)?.kind === 'select')) continue;
      const [column] =
        Object.entries(query.sets).find(
          ([name, to]) =>
            isQuantity(name) &&
            !mentions(to, name) &&
            !(to.kind === 'value' && typeof to.value === 'boolean'),
        ) ?? [];
      if (!column) continue;
      return {
        headline: 'Possible lost update.',
        summary: `Line ${line.line} overwrites ${column}. If your program computed that value from an earlier read, a concurrent change is lost.`,
        remedy: `Add that SELECT to the text to get verified fixes. If there is none, write “-- always” above line ${line.line}.`,
      };
    }
  }
  return null;
}

/** Finds two rows of one table that are locked in the order of the text's example values. */
function describeLockOrder({
  lines: [lines],
  tables,
  transactions,
  parameters,
}: CompiledSql): Diagnosis | null {
  const labels = [...parameters.chosen[0]!.keys()].filter((label) => !label.startsWith(NEW_KEY));
  // The swapped variant tries the opposite order of parameters, but not of a literal among them.
  const isTried = labels.length > 1 && parameters.alternatives.size === 0;
  if (transactions[0] !== transactions[1] || isTried) return null;
  const locks = lines!.flatMap((line) => {
    const query = getLineQuery(line);
    const isLocking = query?.kind === 'change' || (query?.kind === 'select' && query.lock);
    const key = tables.find(({ name }) => name === query?.table)?.key ?? [];
    const upserted =
      query?.kind === 'insert' && query.ifThere !== 'fail'
        ? [key.flatMap((column) => query.cells[column] ?? [])]
        : null;
    const keys = line.isAutocommit ? null : isLocking ? query.keys : upserted;
    const isLiteral = keys?.flat().every(({ kind }) => kind === 'value');
    return query
      ? [
          {
            line: line.line,
            table: query.table,
            row: isLiteral ? JSON.stringify(keys) : null,
            isLock: query.kind === 'lock',
          },
        ]
      : [];
  });
  const rows = locks.filter(({ row }) => row !== null);
  const first = rows.find((one) =>
    rows.some((other) => other.table === one.table && other.row !== one.row),
  );
  if (!first || locks[0]!.isLock) return null;
  return {
    headline: 'Possible deadlock.',
    summary: `From line ${first.line} on, several rows of ${first.table} are locked one after the other. A request that locks them in the opposite order can deadlock with this one.`,
    remedy:
      'Lock the rows in the same order in every request, for example by ascending ID. To check a particular pair of requests, paste both.',
  };
}

/** Runs each of two different transactions against a copy of itself. */
function* describeSelfRace(
  input: SqlInput,
  { transactions }: CompiledSql,
): SlicedTask<number, Diagnosis | null> {
  if (transactions[0] === transactions[1]) return null;
  for (const [txn, { statements }] of transactions.entries()) {
    const others = transactions[1 - txn]!.statements.map(({ source }) => source);
    const sources = input.sources.map((each) => each.filter((source) => !others.includes(source)));
    const lines = `lines ${statements[0]!.line} to ${statements.at(-1)!.endLine}`;
    try {
      const run = getWorstRun(yield* runVariants({ ...input, sources }));
      if (run.finding === 'none' || run.finding === 'unviable') continue;
      const { headline, summary } = describeFinding(run);
      return {
        headline,
        summary: `The two transactions do not conflict, but that of ${lines} conflicts with a copy of itself. ${summary}`,
        remedy: `If it can run twice at once, paste only that transaction to get its fixes.`,
      };
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
    }
  }
  return null;
}

export function* findSuspicion(
  input: SqlInput,
  runs: readonly VariantRun[],
): SlicedTask<number, Diagnosis | null> {
  const { compiled } = getWorstRun(runs);
  return (
    runs.map(describeStaleRead).find(Boolean) ??
    runs.map(describeOpenAmount).find(Boolean) ??
    describeOverwrite(compiled) ??
    runs.map((run) => describeLockOrder(run.compiled)).find(Boolean) ??
    (yield* describeSelfRace(input, compiled))
  );
}
