import type { Solver } from '#core/challenge.ts';
import type { SlicedTask } from '#core/slices.ts';
import { canSend, stepTransaction } from '../engine/scheduler.ts';
import { getSerialMatch } from '../engine/serializability.ts';
import type { State } from '../engine/state.ts';

interface SendAction {
  readonly txn: number;
}

/** Whether the last two lines were sent by different transactions. */
export const hasSwitched = ({ sendOrder }: State): boolean =>
  sendOrder.length > 1 && sendOrder.at(-1) !== sendOrder.at(-2);

/**
 * Searches all interleavings for a non-serializable one with the fewest switches between
 * transactions.
 */
export const solveFewestSwitches: Solver<State, SendAction> = function* (start) {
  let best: { readonly switches: number; readonly actions: readonly SendAction[] } | null = null;
  function* search(
    state: State,
    actions: readonly SendAction[],
    switches: number,
  ): SlicedTask<void, void> {
    if (best && switches >= best.switches) return;
    const readyTxns = state.txns.flatMap((_, txn) => (canSend(state, txn) ? [txn] : []));
    if (readyTxns.length === 0) {
      yield;
      if (typeof getSerialMatch(state) === 'string') best = { switches, actions };
    }
    for (const txn of readyTxns) {
      const next = stepTransaction(state, txn).state;
      yield* search(next, [...actions, { txn }], switches + Number(hasSwitched(next)));
    }
  }
  yield* search(start, [], 0);
  // The cast is needed because the compiler does not track the assignment in `search`.
  return (best as { readonly actions: readonly SendAction[] } | null)?.actions ?? null;
};
