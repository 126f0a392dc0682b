import { expect, test } from 'vitest';
import { explore } from '../../../../lab/explore.ts';
import { runToEnd } from '../../../../lab/slices.ts';
import { votingEngine } from '../rungs/voting.ts';
import { boardOf } from '../spec/board.ts';
import { specEngine } from '../spec/paxos.ts';
import { NONE } from '../spec/types.ts';
import { everyBoard, historyOf, type Votes } from './hidden.ts';

const board = boardOf({ acceptors: 3, values: 2, ballots: 3 });
const EVERYBODY = 0b111;
const all: readonly Votes[] = [...everyBoard(board, () => ({ must: 0, may: EVERYBODY }))];

/** Of each member and ballot, what it voted for there. */
const cells = ({ values, voters }: Votes): string =>
  [0, 1, 2]
    .map((member) => values.map((value, b) => ((voters[b]! >>> member) & 1 ? value : NONE)))
    .join();

test('finds the votes of all positions that Voting.tla can come to, once each', () => {
  const reached = new Set<string>();
  const record = ({ votes }: { votes: readonly (readonly number[])[] }): null => {
    reached.add(votes.join());
    return null;
  };
  const { distinct } = runToEnd(explore({ ...votingEngine, invariants: { record } }, board, 1));
  // As TLC counts them.
  expect(distinct).toBe(6_752);
  expect(all.map(cells).sort()).toEqual([...reached].sort());
});

test('has a game by the rules of Paxos.tla for each of them', () => {
  for (const votes of all) {
    const { state, actions } = historyOf(board, votes);
    const played = actions.reduce(
      (now, action) => specEngine.step(now, action).state,
      specEngine.init(board, 1),
    );
    expect(played).toEqual(state);
    const cast = state.messages.flatMap((m) => (m.type === '2b' ? [m] : []));
    expect(cast).toHaveLength(
      votes.voters.reduce((sum, who) => sum + [0, 1, 1, 2, 1, 2, 2, 3][who]!, 0),
    );
    expect(cast.every((m) => (votes.voters[m.ballot]! >>> m.acceptor) & 1)).toBe(true);
  }
});
