import type { Solver } from '../../lab/challenge.ts';
import type { SlicedTask } from '../../lab/slices.ts';
import { isFree, press } from './engine/play.ts';
import { verdictIn } from './engine/verdict.ts';
import type { State } from './engine/world.ts';

interface Press {
  readonly txn: number;
}

/** Whether somebody else has pressed Enter than the time before. */
export const hasSwitched = ({ sent }: State): boolean =>
  sent.length > 1 && sent.at(-1) !== sent.at(-2);

/** The way to an outcome that no order of whole transactions explains, among all that there are. */
export const fewestSwitches: Solver<State, Press> = function* (start) {
  let best: { readonly switches: number; readonly presses: readonly Press[] } | null = null;
  function* from(
    state: State,
    presses: readonly Press[],
    switches: number,
  ): SlicedTask<void, void> {
    if (best && switches >= best.switches) return;
    const free = state.txns.flatMap((_, txn) => (isFree(state, txn) ? [txn] : []));
    if (free.length === 0) {
      yield;
      if (typeof verdictIn(state) === 'string') best = { switches, presses };
    }
    for (const txn of free) {
      const next = press(state, txn).state;
      yield* from(next, [...presses, { txn }], switches + Number(hasSwitched(next)));
    }
  }
  yield* from(start, [], 0);
  // The search has filled it in, which the compiler does not follow.
  return (best as { readonly presses: readonly Press[] } | null)?.presses ?? null;
};
