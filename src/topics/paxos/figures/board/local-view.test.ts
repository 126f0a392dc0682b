import { range } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaleRunsToTenth } from '#core/testing/thorough.ts';
import { findMessage, getLeader, listVotedValues } from '../../engine/game/messages.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import type { GameState } from '../../engine/game/types.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import type { BoardView, Lane } from './board-view.ts';
import type { GameFrame } from './game-view.ts';
import { createColumns, createLanes } from './lanes.ts';
import { listLearners, toLocalView } from './local-view.ts';

/** Creates what one node knows of all ballots. */
function createLocalView({ state }: GameFrame, observer: number): BoardView {
  const ballots = range(state.config.board.ballots);
  const lanes = createLanes(state.spec, ballots);
  const whole = { lanes, columns: createColumns(state.spec, ballots), mats: [] };
  return toLocalView(whole, state, observer);
}

/** Formats a lane: a value's number, `x` for closed, `?` for unknown, `-` for empty. */
const formatLane = ({ squares, promised }: Lane): string =>
  squares
    .map(({ ballot, values, isUnknown }) =>
      isUnknown ? '?' : values.join() || (ballot < (promised ?? 0) ? 'x' : '-'),
    )
    .join(' ');

test('R3 knows its own state and what the promises of R0 and R2 report', () => {
  const { lanes } = createLocalView(runScenario('three-rivals').at('quorum'), 3);
  // R2's promise reports blue in ballot 2 and nothing about earlier ballots.
  expect(lanes.map(formatLane)).toEqual([
    'x x x ? ? ?',
    '? ? ? ? ? ?',
    '? ? 1 ? ? ?',
    'x 0 x - - -',
    '? ? ? ? ? ?',
  ]);
  expect(lanes.map((lane) => lane.promised)).toEqual([3, null, 3, 3, null]);
});

test('a chosen value is marked only for the node that has learned it', () => {
  const { at } = runScenario('by-letter');
  const countMarked = (label: string) =>
    [0, 1, 4].map(
      (observer) =>
        createLocalView(at(label), observer)
          .lanes.flatMap(({ squares }) => squares)
          .filter(({ ring }) => ring === 'chosen').length,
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

test('in random games, a node sees only received and accurate data on others', async () => {
  const coverage = { votes: 0, skipped: 0, hidden: 0 };
  const check = (frame: GameFrame, observer: number) => {
    const { state } = frame;
    for (const { member, promised, squares } of createLocalView(frame, observer).lanes) {
      if (member === observer) continue;
      expect(promised ?? -1).toBeLessThanOrEqual(state.spec.maxBal[member]!);
      for (const { ballot, values: votes, isUnknown } of squares) {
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
  await fc.assert(
    fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
      const frame = playRandomGame(setup, draws).at(-1)!;
      for (const observer of frame.state.spec.maxBal.keys()) check(frame, observer);
    }),
    { seed: SEED, numRuns: scaleRunsToTenth(600) },
  );
  for (const count of Object.values(coverage)) expect(count).toBeGreaterThan(50);
});
