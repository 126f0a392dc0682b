import { listChosen } from '../../../paxos/engine/spec/chosen.ts';
import type { BothState } from './types.ts';

/** A value of Paxos, and the term of Raft that its ballot corresponds to. */
export interface BothVote {
  readonly term: number;
  readonly value: number;
}

/** What a server has voted for, by ballot. */
export function votesIn({ paxos }: BothState, server: number): readonly BothVote[] {
  return paxos.messages.flatMap((m) =>
    m.type === '2b' && m.acceptor === server ? [{ term: m.ballot + 1, value: m.value }] : [],
  );
}

/** What a majority has voted for in one ballot. */
export function chosenIn({ paxos }: BothState): readonly BothVote[] {
  return listChosen(paxos).map(({ ballot, value }) => ({ term: ballot + 1, value }));
}
