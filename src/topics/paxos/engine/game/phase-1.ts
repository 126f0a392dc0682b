import { applyAction } from '../spec/rules.ts';
import { NONE } from '../spec/types.ts';
import { createEvent, requireRunning, requireValidBallot, row } from './checks.ts';
import { deliverAndReply, requireDeliverable } from './delivery.ts';
import { ballot, member } from './fields.ts';
import { createBroadcast, getLeader, isBallotStarted, sendMessages } from './messages.ts';
import { memberName } from './names.ts';
import { explainClosedBallot } from './reasons.ts';

/** Phase 1a: the leader broadcasts a prepare request, or resends those that were dropped. */
export const ask = row(
  { ballot },
  {
    label: (state, { ballot }) =>
      `${memberName(getLeader(state, ballot))} sends prepare(${ballot})`,
    title: (state, { ballot }) =>
      `${memberName(getLeader(state, ballot))} may not send prepare(${ballot})`,
    *conditions(state, { ballot }) {
      const leader = getLeader(state, ballot);
      yield requireValidBallot(state, ballot);
      yield requireRunning(state, leader);
      yield {
        holds:
          !isBallotStarted(state, ballot) ||
          state.network.some(
            (sent) => sent.kind === '1a' && sent.ballot === ballot && sent.isDropped,
          ),
        rule: 'Resend prepare only after a copy was dropped.',
        explainFailure: () =>
          `${memberName(leader)} has already sent it to every acceptor, and none was dropped.`,
        places: [{ member: leader, ballot }],
      };
    },
    apply(state, { ballot }) {
      return {
        state: {
          ...state,
          spec: applyAction(state.spec, { type: '1a', ballot }),
          network: sendMessages(state.network, createBroadcast(state, '1a', ballot, NONE), false),
        },
        events: [createEvent('ask', { ballot, member: getLeader(state, ballot) })],
      };
    },
  },
);

/** Phase 1b: an acceptor promises the ballot and reports its latest vote. */
export const promise = row(
  { ballot, member },
  {
    label: (_, { ballot, member }) => `${memberName(member)} promises ballot ${ballot}`,
    title: (_, { ballot, member }) => `${memberName(member)} may not promise ballot ${ballot}`,
    *conditions(state, { ballot, member }) {
      const leader = getLeader(state, ballot);
      const promisedBallot = state.spec.maxBal[member] ?? NONE;
      yield requireValidBallot(state, ballot);
      yield requireRunning(state, member);
      yield {
        holds: isBallotStarted(state, ballot),
        formula: () => `∃ m ∈ msgs : m.type = "1a" ∧ m.bal = ${ballot}`,
        rule: 'Promise only in reply to a prepare message.',
        explainFailure: () => `Proposer ${memberName(leader)} has not sent prepare(${ballot}).`,
        places: [{ member: leader, ballot }],
      };
      yield {
        holds: ballot > promisedBallot,
        formula: () => `${ballot} > maxBal[${memberName(member)}]`,
        rule: 'Promise only a ballot above every earlier promise.',
        explainFailure: () => explainClosedBallot(state, member, ballot),
        places: [{ member, ballot: promisedBallot }],
      };
      yield requireDeliverable(state, { kind: '1a', ballot, member, value: NONE });
    },
    apply(state, { ballot, member }) {
      const spec = applyAction(state.spec, { type: '1b', ballot, acceptor: member });
      const message = { ballot, member, value: NONE };
      return {
        state: deliverAndReply(state, spec, { ...message, kind: '1a' }, { ...message, kind: '1b' }),
        events: [createEvent('promise', message)],
      };
    },
  },
);
