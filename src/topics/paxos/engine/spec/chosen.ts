import { listVotes } from './messages.ts';
import type { Quorum, SpecState } from './types.ts';

/** A value that a quorum of `quorums2` voted for in one ballot. */
export interface ChosenValue {
  readonly ballot: number;
  readonly value: number;
  /** First quorum whose members all voted for the value. */
  readonly quorum: Quorum;
}

/** `chosen` of Voting.tla: at most one for each ballot and value, by ballot. */
export function listChosen({ board, messages }: SpecState): readonly ChosenValue[] {
  const chosen: ChosenValue[] = [];
  for (let ballot = 0; ballot < board.ballots; ballot += 1) {
    const votes = listVotes(messages, ballot);
    if (votes.length === 0) continue;
    for (let value = 0; value < board.values; value += 1) {
      let voters = 0;
      for (const vote of votes) if (vote.value === value) voters |= 1 << vote.acceptor;
      const quorum = board.quorums2.find((q) => (q & ~voters) === 0);
      if (quorum !== undefined) chosen.push({ ballot, value, quorum });
    }
  }
  return chosen;
}
