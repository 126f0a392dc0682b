import { memberName } from '../spec/names.ts';
import { checkConflictingVote, createVotesEngine, listWitnesses } from './votes.ts';

/**
 * Ballot.tla of matklad's "Notes on Paxos": AdvanceMaxBal and Vote. Its `maxBal` is the last ballot
 * that a member has closed, one less than in Voting.tla after a promise: a vote in ballot b needs a
 * `maxBal` below b, and a quorum at b - 1 or above makes it safe. So no member votes twice in a
 * ballot, and raising `maxBal` to b closes b as well. `Safe` accepts any witness ballot, including
 * b and above, since a value with a vote there was safe there.
 */
export const ballotVoteEngine = createVotesEngine({
  checkVote(state, vote) {
    const { acceptor, ballot } = vote;
    const closedBallot = state.maxBal[acceptor]!;
    if (closedBallot >= ballot)
      return `${memberName(acceptor)} is done with ballots up to ${closedBallot}.`;
    return checkConflictingVote(state, vote);
  },
  listSafetyWitnesses: (state, vote) =>
    listWitnesses(state, vote, { promised: vote.ballot - 1, end: state.board.ballots }),
});
