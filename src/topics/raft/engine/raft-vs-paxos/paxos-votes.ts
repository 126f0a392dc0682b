import { listChosen } from '../../../paxos/engine/spec/chosen.ts';
import type { RaftVsPaxosState } from './types.ts';

/** A value of Paxos, and the term of Raft that its ballot corresponds to. */
export interface PaxosVote {
  readonly term: number;
  readonly value: number;
}

/** Lists a server’s 2b votes, by ballot. */
export function listVotes({ paxos }: RaftVsPaxosState, server: number): readonly PaxosVote[] {
  return paxos.messages.flatMap((m) =>
    m.type === '2b' && m.acceptor === server ? [{ term: m.ballot + 1, value: m.value }] : [],
  );
}

/** Lists the values for which a majority has voted in one ballot. */
export function listChosenVotes({ paxos }: RaftVsPaxosState): readonly PaxosVote[] {
  return listChosen(paxos).map(({ ballot, value }) => ({ term: ballot + 1, value }));
}
