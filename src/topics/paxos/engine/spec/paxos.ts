import { assertLegal, type Engine } from '#core/engine.ts';
import { createCaption, describeAction } from './captions.ts';
import { specInvariants } from './invariants.ts';
import { encodeMessage } from './messages.ts';
import { getRefusalReason } from './refusals.ts';
import { applyAction, createInitialState, listEnabledActions } from './rules.ts';
import type { ModelConfig, SpecAction, SpecEvent, SpecState } from './types.ts';

/**
 * Encodes all four variables, one character per entry. Within one model, equal keys mean equal
 * states.
 */
export function getStateKey({ board, maxBal, maxVBal, maxVal, messages }: SpecState): string {
  const codes = new Array<number>(3 * board.acceptors + messages.length);
  let at = 0;
  for (let acceptor = 0; acceptor < board.acceptors; acceptor += 1) {
    codes[at++] = maxBal[acceptor]! + 1;
    codes[at++] = maxVBal[acceptor]! + 1;
    codes[at++] = maxVal[acceptor]! + 1;
  }
  for (const message of messages) codes[at++] = encodeMessage(board, message);
  return String.fromCharCode.apply(null, codes);
}

/**
 * Lamport's Paxos.tla from tlaplus/Examples: Phase1a, Phase1b, Phase2a and Phase2b over a set of
 * messages that only grows. Quorums need not intersect. `board.broken` disables one rule:
 * - `skip-phase-1`: a proposal needs no promises.
 * - `equivocate`: a ballot may have several proposals.
 * - `ignore-votes`: reported votes do not restrict the value.
 * - `copy-any`: any reported vote may be copied, not only the highest.
 * - `omit-votes`: 1b messages report no vote.
 * - `break-promise`: votes below `maxBal` are allowed.
 * - `amnesia`: a crash resets an acceptor's three variables.
 * - `prune`: an acceptor may reset them once a value is chosen.
 * - `vote-no-promise`: a vote does not raise `maxBal`; the highest vote stays stored.
 * - `lower-overwrites`: likewise, but the most recent vote is stored, even if it is lower.
 * - `one-number`: a promise overwrites `maxVBal`.
 * - `late-promises`: promises for the same leader's earlier ballots count.
 * - `count-twice`: each copy of a promise counts towards the quorum.
 */
export const specEngine: Engine<ModelConfig, SpecState, SpecAction, SpecEvent> = {
  init: createInitialState,
  enabled: listEnabledActions,
  refusalReason: getRefusalReason,
  step(state, action) {
    assertLegal(specEngine, state, action);
    const after = applyAction(state, action);
    return { state: after, events: [{ kind: after === state ? 'again' : action.type, action }] };
  },
  caption: (state, events) =>
    events[0] ? createCaption(state, events[0]) : 'Nothing is sent yet.',
  describe: (_, action) => describeAction(action),
  invariants: specInvariants,
  markKinds: [
    { id: '1a', label: 'asks for promises', tone: 'soft' },
    { id: '1b', label: 'promises', tone: 'ink' },
    { id: '2b', label: 'votes', tone: 'fresh' },
    { id: '2a', label: 'proposes', tone: 'active' },
    { id: 'crash', label: 'crashes', tone: 'danger' },
    { id: 'prune', label: 'deletes', tone: 'danger' },
  ],
  markKind: ([event]) => (event && event.kind !== 'again' ? event.kind : null),
  stepSizes: [
    { id: 'move', label: 'Move' },
    { id: 'leader', label: 'Leader’s move' },
  ],
  stepSize: ([event]) => (event && (event.kind === '1a' || event.kind === '2a') ? 1 : 0),
};
