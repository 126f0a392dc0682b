import type { Condition } from '../../../../lab/rules.ts';
import { allowedProposals, apply } from '../spec/rules.ts';
import { NONE, type SpecAction } from '../spec/types.ts';
import { answered, arrives, outcomes } from './arrivals.ts';
import { happened, isBallot, isColour, isPresent, row } from './checks.ts';
import { ballot, member, value } from './fields.ts';
import {
  heardBy,
  heardFrom,
  leaderOf,
  messagesTo,
  posted,
  proposedIn,
  votesOf,
} from './messages.ts';
import { memberName, valueName } from './names.ts';
import { type Cell, closedWords, copyReasons, silentReasons } from './reasons.ts';
import type { GameState } from './types.ts';

export const propose = row(
  { ballot, value },
  {
    label: (state, { ballot, value }) =>
      `${memberName(leaderOf(state, ballot))} proposes ${valueName(value)} in ${ballot}`,
    title: (state, { ballot, value }) =>
      `${memberName(leaderOf(state, ballot))} may not propose ${valueName(value)}`,
    *conditions(state, { ballot, value }) {
      const { board } = state.config;
      const leader = leaderOf(state, ballot);
      const proposed = proposedIn(state, ballot);
      yield isBallot(state, ballot);
      yield isColour(state, value);
      yield isPresent(state, leader);
      yield {
        holds: proposed.length === 0,
        isDisabled: board.broken === 'equivocate' && !proposed.includes(value),
        formula: () => `¬∃ m ∈ msgs : m.type = "2a" ∧ m.bal = ${ballot}`,
        rule: 'Propose one value in a ballot, once.',
        explainFailure: () =>
          `${memberName(leader)} has proposed ${proposed.map(valueName).join(' and ')} in ballot ${ballot}.`,
        places: [{ member: leader, ballot }],
      };
      const heard = heardFrom(state, ballot);
      const complete = board.quorums1.some((q) => (q & heard) === q);
      const late = heardBy(state, ballot).some((promise) => promise.ballot !== ballot);
      const skips = board.broken === 'skip-phase-1';
      yield {
        holds: complete && !late,
        isDisabled: skips || (complete && late),
        formula: () => `∃ Q ∈ Quorum1 : ∀ a ∈ Q : a has sent "1b" in ${ballot}`,
        rule: 'Propose only when a quorum has promised.',
        explainFailure: () => silentReasons(state, ballot),
      };
      yield isCopied(state, ballot, value, skips || !complete);
    },
    apply(state, { ballot, value }) {
      // Against the rules no quorum stands behind it.
      const unfounded = { type: '2a', ballot, value, quorum: 0, because: NONE } as const;
      return {
        state: {
          ...state,
          spec: apply(state.spec, proposalIn(state, ballot, value) ?? unfounded),
          post: posted(state.post, messagesTo(state, '2a', ballot, value), false),
        },
        events: [happened('propose', { ballot, value, member: leaderOf(state, ballot) })],
      };
    },
  },
);

/** The rule book's own condition for a value. It is asked only where a quorum has promised. */
function isCopied(state: GameState, ballot: number, value: number, off: boolean): Condition<Cell> {
  const { broken } = state.config.board;
  return {
    holds: off || proposalIn(state, ballot, value, true) !== null,
    isDisabled: off || broken === 'ignore-votes',
    formula: () =>
      `Q1bv = {} ∨ ∃ m ∈ Q1bv : m.mval = ${valueName(value)} ∧ ∀ n ∈ Q1bv : m.mbal ≥ n.mbal`,
    rule:
      broken === 'copy-any'
        ? 'Copy any vote that was reported.'
        : 'Copy the reported vote that has the highest ballot.',
    explainFailure: () => copyReasons(state, ballot, value),
  };
}

/**
 * The specification's own action for a proposal, with a quorum among those the
 * leader has heard; `null` if there is none. `lenient` asks as if nothing had
 * been proposed in the ballot.
 */
function proposalIn(
  state: GameState,
  ballot: number,
  value: number,
  lenient = false,
): Extract<SpecAction, { type: '2a' }> | null {
  const heard = heardFrom(state, ballot);
  const reports = heardBy(state, ballot);
  const messages = lenient
    ? state.spec.messages.filter((m) => !(m.type === '2a' && m.ballot === ballot))
    : state.spec.messages;
  // An amnesiac may have promised twice: only what arrived counts.
  const known = messages.filter((m) => m.type !== '1b' || reports.includes(m));
  for (const action of allowedProposals({ ...state.spec, messages: known }, ballot)) {
    if (action.value !== value) continue;
    if (state.config.board.broken === 'skip-phase-1') return action;
    if ((action.quorum & heard) === action.quorum) return action;
  }
  return null;
}

export const vote = row(
  { ballot, member, value },
  {
    label: (_, { ballot, member, value }) =>
      `${memberName(member)} votes ${valueName(value)} in ${ballot}`,
    title: (_, { ballot, member, value }) =>
      `${memberName(member)} may not vote ${valueName(value)} in ballot ${ballot}`,
    *conditions(state, { ballot, member, value }) {
      const name = memberName(member);
      const leader = leaderOf(state, ballot);
      const [proposed] = proposedIn(state, ballot);
      const most = state.spec.maxBal[member] ?? NONE;
      yield isBallot(state, ballot);
      yield isPresent(state, member);
      yield {
        holds: proposedIn(state, ballot).includes(value),
        formula: () =>
          `∃ m ∈ msgs : m.type = "2a" ∧ m.bal = ${ballot} ∧ m.val = ${valueName(value)}`,
        rule: 'Vote only for what the ballot’s leader proposed.',
        explainFailure: () =>
          proposed === undefined
            ? `${memberName(leader)} has proposed nothing in ballot ${ballot}.`
            : `${memberName(leader)} proposed ${valueName(proposed)} in ballot ${ballot}.`,
        places: [{ member: leader, ballot }],
      };
      yield {
        holds: !votesOf(state, member, ballot).includes(value),
        rule: 'Vote once for a proposal.',
        explainFailure: () => `${name} has this vote on its row already.`,
        places: [{ member, ballot }],
      };
      yield {
        holds: ballot >= most,
        isDisabled: state.config.board.broken === 'break-promise',
        formula: () => `${ballot} ≥ maxBal[${name}]`,
        rule: 'Keep the promise: never vote in an earlier ballot.',
        explainFailure: () => closedWords(state, member, ballot),
        places: [{ member, ballot: most }],
      };
      yield arrives(state, { kind: '2a', ballot, member, value });
    },
    apply(state, message) {
      const { member: acceptor, ...vote } = message;
      const spec = apply(state.spec, { type: '2b', ...vote, acceptor });
      const after = answered(state, spec, { ...message, kind: '2a' }, { ...message, kind: '2b' });
      return { state: after, events: [happened('vote', message), ...outcomes(state, after)] };
    },
  },
);
