import type { Step } from '#core/engine.ts';
import { createTransaction } from './executor.ts';
import { stepTransaction } from './scheduler.ts';
import { INITIAL_WRITER, type IsolationEvent, type State } from './state.ts';

export type IsolationStep = Step<State, IsolationEvent>;

/** Sends a transaction's next line. An aborted transaction restarts at its first line. */
export function stepOrRetry(state: State, txn: number): IsolationStep {
  const isRetry = state.txns[txn]!.status === 'aborted';
  const txns = isRetry ? state.txns.with(txn, createTransaction()) : state.txns;
  return stepTransaction({ ...state, txns }, txn);
}

/** Returns the state before the first line was sent. */
export function rewind(state: State): State {
  const rows = state.rows.flatMap((row) =>
    row.versions[0]!.writer === INITIAL_WRITER ? [{ ...row, versions: [row.versions[0]!] }] : [],
  );
  return {
    ...state,
    rows,
    nextId: rows.length,
    sendOrder: [],
    ...(state.stop && { stop: undefined }),
    txns: state.txns.map(createTransaction),
    locks: [],
    siReadLocks: [],
    rwConflicts: [],
    clock: 0,
  };
}

/** Runs the state's transactions from the start. By default, repeats the steps that led to it. */
export function listSteps(state: State, sent = state.sendOrder): readonly IsolationStep[] {
  const steps: IsolationStep[] = [];
  for (const txn of sent) steps.push(stepOrRetry(steps.at(-1)?.state ?? rewind(state), txn));
  return steps;
}
