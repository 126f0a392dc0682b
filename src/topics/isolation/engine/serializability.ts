import { createRuleCheck } from './rule.ts';
import {
  type Config,
  createInitialState,
  type Execution,
  formatFinalRows,
  runInterleaving,
} from './scheduler.ts';
import { getMiniValue, INITIAL_WRITER, isFinished, type State } from './state.ts';

const formatOrder = (order: readonly number[]): string => order.map((txn) => txn + 1).join('');

/**
 * Serial orders, such as `21`, with the same final rows and reads. If there is none: `state` if the
 * rows match no serial order, `reads` if only the reads do not. With a user-defined invariant,
 * `state` means that it is violated, and nothing else counts as an anomaly. A run that has stopped
 * has neither a serial order nor an anomaly.
 */
export type SerialMatch = readonly string[] | 'state' | 'reads';

/** Result of one interleaving. The keys appear in events and command output. */
export interface Outcome {
  /** Scheduled interleaving as 1-based transaction numbers: `121212`. */
  readonly order: string;
  /** Transaction IDs in the order in which their lines were actually sent, after waits. */
  readonly sent: readonly number[];
  /** Result, wait and abort tokens: `1=50`, `2~`, `2!deadlock`. */
  readonly trace: readonly string[];
  /** Final committed rows: `x:70 y:50`. */
  readonly left: string;
  readonly verdict: SerialMatch;
}

type OutcomeChecker = (run: Execution, order: string) => Outcome;

/**
 * Returns a function that compares an execution with all serial orders of its committed
 * transactions.
 */
export function createOutcomeChecker(config: Config): OutcomeChecker {
  const start = createInitialState(config);
  const checkRule = createRuleCheck(config);
  // Guard results count as effects: a client that passes one may also act outside the database.
  const formatEffects = (run: Pick<Execution, 'state' | 'trace'>, txns: readonly number[]) =>
    config.script
      ? `${formatFinalRows(run.state)} ${formatGuardResults(run.trace, txns)}`
      : formatFinalRows(run.state);
  const serialCache = new Map<string, { readonly left: string; readonly reads: string }>();
  const runSerially = (order: readonly number[]) => {
    const id = formatOrder(order);
    const cached = serialCache.get(id);
    if (cached) return cached;
    const run = runInterleaving(
      start,
      order.flatMap((txn) => config.txns[txn]!.map(() => txn)),
    );
    const result = { left: formatEffects(run, order), reads: formatReads(run.trace, order) };
    serialCache.set(id, result);
    return result;
  };
  return ({ state, sendOrder, trace }, order) => {
    if (state.stop)
      return { order, sent: sendOrder, trace, left: formatFinalRows(state), verdict: [] };
    // A transaction that has got an error and has written nothing is as good as aborted.
    const committedTxns = state.txns.flatMap(({ commitTime, writeCount }, txn) =>
      commitTime === null || (writeCount === 0 && trace.includes(`${txn + 1}*`)) ? [] : [txn],
    );
    const [left, reads] = [formatFinalRows(state), formatReads(trace, committedTxns)];
    const end = formatEffects({ state, trace }, committedTxns);
    const stateMatches = listPermutations(committedTxns).filter(
      (each) => runSerially(each).left === end,
    );
    const fullMatches = stateMatches
      .filter((each) => runSerially(each).reads === reads)
      .map(formatOrder);
    const anomaly = stateMatches.length > 0 ? 'reads' : 'state';
    const verdict = fullMatches.length > 0 ? fullMatches : anomaly;
    const byRule = checkRule && (checkRule(state) ? fullMatches : 'state');
    return { order, sent: sendOrder, trace, left, verdict: byRule ?? verdict };
  };
}

const checkerCache = new Map<string, (sent: readonly number[]) => SerialMatch>();

/** Checks a finished state for serializability; `null` while a transaction is active. */
export function getSerialMatch(state: State): SerialMatch | null {
  if (!state.txns.every(isFinished)) return null;
  const { rows, lines: txns, system, levels, sendOrder } = state;
  const initialRows = rows.flatMap(({ key, versions }) =>
    versions.flatMap(({ writer, value }) =>
      writer === INITIAL_WRITER ? [[key, getMiniValue(value!)] as const] : [],
    ),
  );
  const config: Config = {
    start: Object.fromEntries(initialRows),
    txns,
    system,
    level: levels[0]!,
    levels,
  };
  const key = JSON.stringify(config);
  const check = checkerCache.get(key) ?? createOrderChecker(config);
  checkerCache.set(key, check);
  return check(sendOrder);
}

function createOrderChecker(config: Config): (sent: readonly number[]) => SerialMatch {
  const check = createOutcomeChecker(config);
  const start = createInitialState(config);
  return (sent) => check(runInterleaving(start, sent), formatOrder(sent)).verdict;
}

/**
 * Formats whether each line's guards passed (`+`) or not (`-`), since each transaction's last
 * retry.
 */
const formatGuardResults = (trace: readonly string[], txns: readonly number[]): string =>
  [...txns]
    .sort()
    .map((txn) => {
      const lastAbort = trace.findLastIndex((token) => token.startsWith(`${txn + 1}!`));
      const tokens = trace
        .slice(lastAbort + 1)
        .filter((token) => token.startsWith(String(txn + 1)) && !token.endsWith('~'));
      return tokens.map((token) => (token.endsWith('-') ? '-' : '+')).join('');
    })
    .join(' ');

/** Formats the query results and duplicate keys of each transaction since its last retry. */
function formatReads(trace: readonly string[], txns: readonly number[]): string {
  const reads = [...txns].sort().flatMap((txn) => {
    const lastAbort = trace.findLastIndex((token) => token.startsWith(`${txn + 1}!`));
    return trace
      .slice(lastAbort + 1)
      .filter((token) => token.startsWith(`${txn + 1}=`) || token === `${txn + 1}*`);
  });
  // A trailing `-` marks a failed guard; any other belongs to a value.
  return reads.map((token) => token.replace(/-$/, '')).join(' ');
}

export const listPermutations = (values: readonly number[]): readonly (readonly number[])[] =>
  values.length === 0
    ? [[]]
    : values.flatMap((first) =>
        listPermutations(values.filter((each) => each !== first)).map((rest) => [first, ...rest]),
      );
