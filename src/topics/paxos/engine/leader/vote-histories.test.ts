import { expect, test } from 'vitest';
import { explore } from '#core/search/explore.ts';
import { runToEnd } from '#core/slices.ts';
import { createModelConfig } from '../spec/model-config.ts';
import { specEngine } from '../spec/paxos.ts';
import { NONE } from '../spec/types.ts';
import { votingEngine } from '../voting-specs/voting.ts';
import { enumerateHistories, replayHistory, type VoteHistory } from './vote-histories.ts';

const board = createModelConfig({ acceptors: 3, values: 2, ballots: 3 });
const ALL_ACCEPTORS = 0b111;
const histories: readonly VoteHistory[] = [
  ...enumerateHistories(board, () => ({ required: 0, optional: ALL_ACCEPTORS })),
];

/** Formats the voted value by member and ballot. */
const formatVotes = ({ values, voters }: VoteHistory): string =>
  [0, 1, 2]
    .map((member) => values.map((value, b) => ((voters[b]! >>> member) & 1 ? value : NONE)))
    .join();

test('enumerates each vote history reachable in Voting.tla exactly once', () => {
  const reached = new Set<string>();
  const record = ({ votes }: { votes: readonly (readonly number[])[] }): null => {
    reached.add(votes.join());
    return null;
  };
  const { distinct } = runToEnd(explore({ ...votingEngine, invariants: { record } }, board, 1));
  // TLC's count.
  expect(distinct).toBe(6_752);
  expect(histories.map(formatVotes).sort()).toEqual([...reached].sort());
});

test('replays each history as a legal run of Paxos.tla', () => {
  for (const votes of histories) {
    const { state, actions } = replayHistory(board, votes);
    const replayed = actions.reduce(
      (now, action) => specEngine.step(now, action).state,
      specEngine.init(board, 1),
    );
    expect(replayed).toEqual(state);
    const cast = state.messages.flatMap((m) => (m.type === '2b' ? [m] : []));
    expect(cast).toHaveLength(
      votes.voters.reduce((sum, voterSet) => sum + [0, 1, 1, 2, 1, 2, 2, 3][voterSet]!, 0),
    );
    expect(cast.every((m) => (votes.voters[m.ballot]! >>> m.acceptor) & 1)).toBe(true);
  }
});
