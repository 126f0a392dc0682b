import { group } from 'd3-array';
import { formatInteger } from '../../../lab/format.ts';
import type { SlicedTask } from '../../../lab/slices.ts';
import { begin, type Config, type Run, retried, turn, unplayed } from './play.ts';
import { judgeOf, type Outcome } from './verdict.ts';

/** Orders in which consoles with so many lines can press Enter: n! / (a! b! …). */
export function howMany(lines: readonly number[]): number {
  let [count, placed] = [1, 0];
  for (const each of lines) {
    for (let i = 1; i <= each; i++) {
      placed += 1;
      count = (count * placed) / i;
    }
  }
  return Math.round(count);
}

/** Six lines each. */
export const MOST_ORDERS = 924;

export const tooManyOrders = (orders: number): string =>
  `These lines can fall in ${formatInteger(orders)} orders, and ${MOST_ORDERS} are tried at most: six lines each.`;

/** Plays every order, the first console first, and reports how many are done. */
export function* everyOrder(config: Config, retry = false): SlicedTask<number, readonly Outcome[]> {
  const judge = judgeOf(config);
  const outcomes: Outcome[] = [];
  function* from(run: Run, left: readonly number[], order: string): SlicedTask<number, void> {
    if (left.every((lines) => lines === 0)) {
      outcomes.push(judge(retry ? retried(run) : run, order));
      yield outcomes.length;
    }
    for (const [txn, lines] of left.entries()) {
      if (lines > 0) yield* from(turn(run, txn), left.with(txn, lines - 1), `${order}${txn + 1}`);
    }
  }
  const lines = config.txns.map(({ length }) => length);
  yield* from(unplayed(begin(config)), lines, '');
  return outcomes;
}

/** What came of all orders together. */
export interface Tally {
  readonly orders: number;
  readonly wrong: { readonly state: number; readonly reads: number };
  /** Orders in which somebody had to wait. */
  readonly waits: number;
  /** Orders in which the database ended a transaction. */
  readonly aborts: number;
  /** The wrong order in which the consoles take turns least often: `122211` takes two switches. */
  readonly nearest: { readonly order: string; readonly switches: number } | null;
}

const isWrong = ({ verdict }: Outcome): boolean => typeof verdict === 'string';

function nearestOf(outcomes: readonly Outcome[]): Tally['nearest'] {
  const switches = (order: string) =>
    [...order].filter((txn, at) => at > 0 && txn !== order[at - 1]);
  return outcomes
    .filter(isWrong)
    .map(({ order }) => ({ order, switches: switches(order).length }))
    .reduce<Tally['nearest']>(
      (best, each) => (best && best.switches <= each.switches ? best : each),
      null,
    );
}

export function tallyOf(outcomes: readonly Outcome[]): Tally {
  const count = (is: (outcome: Outcome) => boolean) => outcomes.filter(is).length;
  const some = (sign: string) => count(({ trace }) => trace.some((token) => token.includes(sign)));
  return {
    orders: outcomes.length,
    wrong: {
      state: count(({ verdict }) => verdict === 'state'),
      reads: count(({ verdict }) => verdict === 'reads'),
    },
    waits: some('~'),
    aborts: some('!'),
    nearest: nearestOf(outcomes),
  };
}

/** Orders in which everybody is told the same, whatever the order of the lines. */
export interface Alike {
  readonly orders: number;
  /** The first of them. */
  readonly example: Outcome;
}

/** One outcome of each kind, the most frequent first. */
export function alike(outcomes: readonly Outcome[]): readonly Alike[] {
  const kinds = group(outcomes, ({ trace, left, verdict }) =>
    [...trace.filter((token) => !token.endsWith('~')).sort(), left, verdict].join(' '),
  );
  return [...kinds.values()]
    .map((same) => ({ orders: same.length, example: same[0]! }))
    .sort((a, b) => b.orders - a.orders);
}
