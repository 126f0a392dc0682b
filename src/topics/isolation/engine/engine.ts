import * as v from 'valibot';
import { type Immutable, nonNegativeInteger } from '../../../lab/action.ts';
import { defineEngine } from '../../../lab/engine.ts';
import { parseRule } from './language/rule.ts';
import { barring, waitingOf } from './locks.ts';
import { begin, type Config, isFree, press } from './play.ts';
import { verdictIn } from './verdict.ts';
import { captionOf, first, inside, linesOf, verdictWords, waitsFor } from './words.ts';
import { type IsolationEvent, isOver, numbersLeft, type State } from './world.ts';

/** This console sends its next line. */
const actions = v.strictObject({ txn: nonNegativeInteger });
type Action = Immutable<v.InferOutput<typeof actions>>;

/** Transactions that meet in a table: each action is one press of Enter in one of the consoles. */
export const isolationEngine = defineEngine<Config, State, Action, IsolationEvent>({
  actions,
  init: begin,
  enabled: (state) => state.txns.flatMap((_, txn) => (isFree(state, txn) ? [{ txn }] : [])),
  refusalReason(state, { txn }) {
    const { status, line } = state.txns[txn] ?? {};
    if (status === undefined) return `There are only ${state.txns.length} consoles.`;
    if (status === 'waiting') return waitsFor(state, txn, barring(state, waitingOf(state, txn)!));
    if (status !== 'open') return `The transaction of ${inside(state, txn)} has ended.`;
    return line! < state.lines[txn]!.length
      ? null
      : `${first(state, txn)} has no line left to send.`;
  },
  step: (state, { txn }) => press(state, txn),
  caption(state, events) {
    const verdict = events.length > 0 ? verdictIn(state) : null;
    return `${captionOf(state, events)}${verdict ? verdictWords(state, verdict) : ''}`;
  },
  describe: (state, { txn }) =>
    `${first(state, txn)} sends “${linesOf(state, txn)[state.txns[txn]!.line]}”`,
  invariants: {
    /** The reader's own, over the rows that are there once everybody is done. */
    rule(state) {
      if (!state.rule || !state.txns.every(isOver)) return null;
      return parseRule(state.rule)(numbersLeft(state)) ? null : `“${state.rule}” does not hold.`;
    },
  },
  markKinds: [
    { id: 'line', label: 'a line', tone: 'soft' },
    { id: 'committed', label: 'a commit', tone: 'fresh' },
    { id: 'waits', label: 'a wait', tone: 'active' },
    { id: 'aborted', label: 'an abort', tone: 'danger' },
  ],
  markKind(events) {
    if (events.length === 0) return null;
    const kinds = ['aborted', 'waits', 'committed'] as const;
    return kinds.find((each) => events.some(({ kind }) => kind === each)) ?? 'line';
  },
  stepSizes: [{ id: 'line', label: 'Line' }],
  stepSize: () => 0,
});
