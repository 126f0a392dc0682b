import fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaleRuns } from '#core/testing/thorough.ts';
import { findMessage, getLeader, listVotedValues } from '../../engine/game/messages.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import type { GameState } from '../../engine/game/types.ts';
import { createBoardView, type GameFrame } from '../board/board-view.ts';
import type { GridRow, GridView } from '../grid/grid-view.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { listLearners, toLocalView } from './local-view.ts';

const createWholeView = (frame: GameFrame): GridView =>
  createBoardView(frame, { columns: frame.state.config.board.ballots, focusedBallot: null });
const createLocalView = (frame: GameFrame, observer: number): GridView =>
  toLocalView(createWholeView(frame), frame.state, observer);

/** Formats a row: a value's number, `x` for closed, `?` for unknown, `-` for empty. */
const formatRow = ({ cells }: GridRow): string =>
  cells
    .map(({ votes, isClosed, isUnknown }) =>
      isUnknown ? '?' : votes.join() || (isClosed ? 'x' : '-'),
    )
    .join(' ');

test('R3 knows its own row and what the promises of R0 and R2 report', () => {
  const { rows } = createLocalView(runScenario('three-rivals').at('quorum'), 3);
  // R2's promise reports blue in ballot 2 and nothing about earlier ballots.
  expect(rows.map(formatRow)).toEqual([
    'x x x ? ? ?',
    '? ? ? ? ? ?',
    '? ? 1 ? ? ?',
    'x 0 x - - -',
    '? ? ? ? ? ?',
  ]);
  expect(rows.map((row) => row.promisedBallot)).toEqual([3, null, 3, 3, null]);
});

test('a chosen value is marked only for the node that has learned it', () => {
  const { at } = runScenario('by-letter');
  const countMarked = (label: string) =>
    [0, 1, 4].map(
      (observer) =>
        createLocalView(at(label), observer)
          .rows.flatMap(({ cells }) => cells)
          .filter(({ isChosen }) => isChosen).length,
    );
  expect([listLearners(at('decided').state), countMarked('decided')]).toEqual([[], [0, 0, 0]]);
  expect([listLearners(at('known').state), countMarked('known')]).toEqual([[0], [3, 0, 0]]);
});

/** Whether a member has received another's vote, directly or in a promise. */
function hasReceivedVote(state: GameState, member: number, other: number, ballot: number): boolean {
  return state.spec.messages.some((m) => {
    if (m.type !== '1b' && m.type !== '2b') return false;
    if (m.acceptor !== other || getLeader(state, m.ballot) !== member) return false;
    const value = m.type === '2b' ? m.value : -1;
    const message = findMessage(state, { kind: m.type, ballot: m.ballot, member: other, value });
    if (!message || message.deliveries === 0) return false;
    return ballot === (m.type === '2b' ? m.ballot : m.votedBallot);
  });
}

test('in random games, a node sees only received and accurate data on others', () => {
  const coverage = { votes: 0, skipped: 0, hidden: 0 };
  const check = (frame: GameFrame, observer: number) => {
    const { state } = frame;
    for (const { member, promisedBallot, cells } of createLocalView(frame, observer).rows) {
      if (member === observer) continue;
      expect(promisedBallot ?? -1).toBeLessThanOrEqual(state.spec.maxBal[member]!);
      for (const { ballot, votes, isUnknown } of cells) {
        const real = listVotedValues(state, member, ballot);
        expect(votes).toEqual(hasReceivedVote(state, observer, member, ballot) ? real : []);
        const isSkipped = !isUnknown && votes.length === 0;
        if (isSkipped) expect([real, ballot < state.spec.maxBal[member]!]).toEqual([[], true]);
        coverage.votes += votes.length;
        coverage.skipped += Number(isSkipped);
        coverage.hidden += Number(isUnknown && real.length > 0);
      }
    }
  };
  fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
      const frame = playRandomGame(setup, draws).at(-1)!;
      for (const observer of frame.state.spec.maxBal.keys()) check(frame, observer);
    }),
    { seed: SEED, numRuns: scaleRuns(600) },
  );
  for (const count of Object.values(coverage)) expect(count).toBeGreaterThan(50);
});
