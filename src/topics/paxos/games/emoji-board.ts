import { listVotes } from '../engine/spec/messages.ts';
import type { SpecState } from '../engine/spec/types.ts';

/** The votes as a line of text: a group for each ballot, and in it a square for each member. */
export function formatEmojiBoard({ board, messages }: SpecState): string {
  const square = (member: number, ballot: number): string => {
    const [vote, ...more] = listVotes(messages, ballot).filter((m) => m.acceptor === member);
    return more.length > 0 ? '🟪' : !vote ? '⬜' : vote.value === 0 ? '🟩' : '🟦';
  };
  return Array.from({ length: board.ballots }, (_, ballot) =>
    Array.from({ length: board.acceptors }, (_, member) => square(member, ballot)).join(''),
  ).join(' ');
}
