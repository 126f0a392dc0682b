import * as v from 'valibot';
import { type Immutable, nonNegativeInteger } from '#core/action.ts';
import { defineEngine } from '#core/engine.ts';
import { describeSerialMatch, describeStep, describeWait, getTxnName } from './captions.ts';
import { parseRule } from './language/rule.ts';
import { findPendingLock, listBlockers } from './locks.ts';
import { type Config, canSend, createInitialState, stepTransaction } from './scheduler.ts';
import { getSerialMatch } from './serializability.ts';
import { type IsolationEvent, isFinished, listCommittedMiniValues, type State } from './state.ts';

/** Action schema: transaction `txn` sends its next line. */
const actions = v.strictObject({ txn: nonNegativeInteger });
type Action = Immutable<v.InferOutput<typeof actions>>;

/** Engine for one interleaving of concurrent transactions. Each action sends one line. */
export const isolationEngine = defineEngine<Config, State, Action, IsolationEvent>({
  actions,
  init: createInitialState,
  enabled: (state) => state.txns.flatMap((_, txn) => (canSend(state, txn) ? [{ txn }] : [])),
  refusalReason(state, { txn }) {
    const { status, line } = state.txns[txn] ?? {};
    if (status === undefined) return `There are only ${state.txns.length} sessions.`;
    if (state.stop) return state.stop.reason;
    if (status === 'waiting')
      return describeWait(txn, listBlockers(state, findPendingLock(state, txn)!));
    if (status !== 'open') return `${getTxnName(txn)} has already ended.`;
    return line! < state.lines[txn]!.length ? null : `${getTxnName(txn)} has no statement left.`;
  },
  step: (state, { txn }) => stepTransaction(state, txn),
  caption(state, events) {
    const verdict = events.length > 0 ? getSerialMatch(state) : null;
    return `${describeStep(state, events)}${verdict ? describeSerialMatch(state, verdict) : ''}`;
  },
  describe: (_, { txn }) => `Run next statement of ${getTxnName(txn)}`,
  invariants: {
    /** User-defined invariant, checked on the final rows once all transactions have ended. */
    rule(state) {
      if (!state.rule || !state.txns.every(isFinished)) return null;
      return parseRule(state.rule)(listCommittedMiniValues(state))
        ? null
        : `The invariant “${state.rule}” is violated.`;
    },
  },
  markKinds: [
    { id: 'line', label: 'a statement', tone: 'soft' },
    { id: 'committed', label: 'a commit', tone: 'fresh' },
    { id: 'waits', label: 'a lock wait', tone: 'active' },
    { id: 'aborted', label: 'an abort', tone: 'danger' },
  ],
  markKind(events) {
    if (events.length === 0) return null;
    const kinds = ['aborted', 'waits', 'committed'] as const;
    return kinds.find((each) => events.some(({ kind }) => kind === each)) ?? 'line';
  },
  stepSizes: [{ id: 'line', label: 'Statement' }],
  stepSize: () => 0,
});
