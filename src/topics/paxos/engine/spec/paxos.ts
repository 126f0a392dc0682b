import { assertLegal, type Engine } from '../../../../lab/engine.ts';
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
  let text = '';
  for (let acceptor = 0; acceptor < board.acceptors; acceptor += 1) {
    text += String.fromCharCode(
      maxBal[acceptor]! + 1,
      maxVBal[acceptor]! + 1,
      maxVal[acceptor]! + 1,
    );
  }
  for (const message of messages) text += String.fromCharCode(encodeMessage(board, message));
  return text;
}

/**
 * Paxos.tla of tlaplus/Examples, by Lamport: Phase1a, Phase1b, Phase2a and Phase2b over
 * a set of messages that only grows. `board.broken` leaves out one conjunct:
 * `skip-phase-1` the promises, `equivocate` that a ballot has one proposal,
 * `ignore-votes` what reports say, `copy-any` that the highest report counts,
 * `omit-votes` the report in 1b, `break-promise` that votes are at `maxBal` or above;
 * `amnesia` adds a crash that resets a member's three variables, and `prune` does so once a value
 * is chosen. Without raising `maxBal`, a vote can be followed by a lower one: `vote-no-promise`
 * keeps the higher on record, `lower-overwrites` the later. `one-number` writes a promise over
 * `maxVBal`, and with `late-promises` those for a leader's earlier ballots count. Quorums need not
 * meet.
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
