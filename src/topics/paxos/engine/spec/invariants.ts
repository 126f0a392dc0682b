import { capitalize } from '#core/format.ts';
import { listChosen } from './chosen.ts';
import { listProposals, listVotes, type Promise1b, type Proposal } from './messages.ts';
import { listMembers } from './model-config.ts';
import { BOARD_NAMING, joinNames, type Naming, valueName } from './names.ts';
import { findConflictingChoice } from './safety.ts';
import type { ModelConfig, Quorum, SpecState } from './types.ts';

const nameQuorum = (quorum: Quorum, names: Naming): string =>
  joinNames(listMembers(quorum).map(names.member));

/** Capitalizes a sentence that starts with a value, unless that is a reader's own word. */
const startWithValue = (sentence: string, value: number, names: Naming): string =>
  names.value(value) === valueName(value) ? capitalize(sentence) : sentence;

/** Checks that at most one value is chosen across all ballots. Returns the violation, or `null`. */
export function checkAgreement(state: SpecState, names: Naming = BOARD_NAMING): string | null {
  const chosen = listChosen(state);
  const other = chosen.find(({ value }) => value !== chosen[0]!.value);
  if (!other) return null;
  const describeChoice = ({ ballot, value, quorum }: typeof other): string => {
    const choice = `${names.value(value)} is chosen in ballot ${names.ballot(ballot)}`;
    const votes = listVotes(state.messages, ballot).filter((vote) => vote.value === value);
    // With further votes, the state does not tell which quorum was complete first.
    const isOnlyQuorum = votes.length === listMembers(quorum).length;
    return isOnlyQuorum ? `${choice} by ${nameQuorum(quorum, names)}` : choice;
  };
  return startWithValue(
    `${describeChoice(chosen[0]!)}, and ${describeChoice(other)}.`,
    chosen[0]!.value,
    names,
  );
}

/** Every vote is for a value that its ballot proposed. */
function checkValidity(
  { board, messages }: SpecState,
  names: Naming = BOARD_NAMING,
): string | null {
  for (const message of messages) {
    if (message.type !== '2a' && message.type !== '2b') continue;
    const { ballot, value } = message;
    if (value < 0 || value >= board.values) return `There is no value ${value}.`;
    if (message.type === '2a') continue;
    if (listProposals(messages, ballot).every((proposal) => proposal.value !== value)) {
      return `${names.member(message.acceptor)} accepted ${names.value(value)} in ballot ${names.ballot(ballot)}, although it was not proposed there.`;
    }
  }
  return null;
}

/** `OneValuePerBallot` of Voting.tla, and of proposals too. */
function checkOneValuePerBallot(
  { board, messages }: SpecState,
  names: Naming = BOARD_NAMING,
): string | null {
  for (let ballot = 0; ballot < board.ballots; ballot += 1) {
    const phase2Messages = [...listProposals(messages, ballot), ...listVotes(messages, ballot)];
    const other = phase2Messages.find(({ value }) => value !== phase2Messages[0]!.value);
    if (other) {
      return `Ballot ${names.ballot(ballot)} has both ${names.value(phase2Messages[0]!.value)} and ${names.value(other.value)}.`;
    }
  }
  return null;
}

/** `VotesSafe` of Voting.tla, of proposals: no other value can be chosen below. */
function checkVotesSafe(state: SpecState, names: Naming = BOARD_NAMING): string | null {
  // A proposal and its votes share one result.
  const safe: Proposal[] = [];
  for (const message of state.messages) {
    if (message.type !== '2a' && message.type !== '2b') continue;
    const { ballot, value } = message;
    if (safe.some((m) => m.ballot === ballot && m.value === value)) continue;
    const conflict = findConflictingChoice(state, ballot, value);
    if (conflict === null) {
      if (message.type === '2a') safe.push(message);
      continue;
    }
    const predicate =
      message.type === '2a' ? 'is proposed' : `is accepted by ${names.member(message.acceptor)}`;
    const chosen = listChosen(state).find((each) => each.ballot < ballot && each.value !== value);
    const obstacle = chosen
      ? `although ${names.value(chosen.value)} is chosen in ballot ${names.ballot(chosen.ballot)}`
      : `while ${nameQuorum(conflict.quorum, names)} may still choose ${names.value(conflict.value)} in ballot ${names.ballot(conflict.ballot)}`;
    const sentence = `${names.value(value)} ${predicate} in ballot ${names.ballot(ballot)}, ${obstacle}.`;
    return startWithValue(sentence, value, names);
  }
  return null;
}

/** Invariants that hold while no rule is disabled and the quorums of both phases intersect. */
export const specInvariants = {
  agreement: checkAgreement,
  validity: checkValidity,
  'one value in a ballot': checkOneValuePerBallot,
  'what is proposed is safe': checkVotesSafe,
} as const;

/** Whether no rule is disabled and every phase 1 quorum intersects every phase 2 quorum. */
export function isSound({ broken, quorums1, quorums2 }: ModelConfig): boolean {
  return broken === null && quorums1.every((one) => quorums2.every((two) => (one & two) !== 0));
}

/**
 * Returns the invariants that a search checks: all for a sound model, otherwise only agreement,
 * since the others fail before two values are chosen.
 */
export function getInvariants(
  board: ModelConfig,
): Readonly<Record<string, (state: SpecState) => string | null>> {
  return isSound(board) ? specInvariants : { agreement: checkAgreement };
}

/**
 * Whether a promise cannot mislead a leader: either it is kept and its reported vote is still
 * accurate (`MsgInv` of Paxos.tla), or its ballot already has a proposal.
 */
function isPromiseSafe({ maxBal, messages }: SpecState, message: Promise1b): boolean {
  const { acceptor, ballot, votedBallot } = message;
  if (listProposals(messages, ballot).length > 0) return true;
  const votedSince = messages.some(
    (m) =>
      m.type === '2b' && m.acceptor === acceptor && m.ballot > votedBallot && m.ballot < ballot,
  );
  return maxBal[acceptor]! >= ballot && !votedSince;
}

/**
 * Whether the invariant from the proof of Paxos.tla holds. Every legal action preserves it, so
 * agreement holds from then on, however the state was reached.
 */
export function satisfiesInductiveInvariant(state: SpecState): boolean {
  return (
    isSound(state.board) &&
    Object.values(specInvariants).every((check) => check(state) === null) &&
    state.messages.every((message) => message.type !== '1b' || isPromiseSafe(state, message))
  );
}
