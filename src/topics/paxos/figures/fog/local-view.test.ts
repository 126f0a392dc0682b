import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { scaleRuns } from '#core/testing/thorough.ts';
import { findMessage, getLeader, listVotedValues } from '../../engine/game/messages.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import type { GameState } from '../../engine/game/types.ts';
import { createBoardView } from '../board/board-view.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { createLocalView, describeGlobalOutcome, type LocalView } from './local-view.ts';

const BLUE = 1;

/** Formats a row: a value's number, `x` for crossed out, `?` for unknown, `-` for empty. */
const formatRow = ({ board }: LocalView, member: number) =>
  board.rows[member]!.cells.map(({ votes, isCrossedOut, isUnknown }) =>
    isUnknown ? '?' : isCrossedOut ? 'x' : votes.length > 0 ? votes.join() : '-',
  ).join(' ');

describe('R3’s local view with a quorum of promises', () => {
  const view = createLocalView(runScenario('three-rivals').at('quorum'), 3, undefined);

  test('has its own row and the reported votes of R0 and R2', () => {
    expect(formatRow(view, 3)).toBe('x 0 x - - -');
    expect(formatRow(view, 0)).toBe('x x x ? ? ?');
    // R2's promise reports blue in ballot 2 and nothing about earlier ballots.
    expect(formatRow(view, 2)).toBe(`? ? ${BLUE} ? ? ?`);
    expect(view.board.rows.map((row) => row.promisedBallot)).toEqual([3, null, 3, 3, null]);
  });

  test('has nothing of R4, and only the proposal of R1', () => {
    expect(formatRow(view, 4)).toBe('? ? ? ? ? ?');
    expect(formatRow(view, 1)).toBe('? ? ? ? ? ?');
    expect(view.board.rows[4]!.note).toBe('unknown');
    expect(view.board.rows[1]!.cells[1]!.hat).toEqual({ state: 'proposed', value: 0 });
    expect(view.board.rows[2]!.cells[2]!.hat).toBeNull();
  });

  test('is summarized in sentences', () => {
    expect(view.summary).toEqual([
      'R3 has promised or voted up to ballot 3, and keeps to that.',
      'As the leader of ballot 3 it has heard 3 of 5.',
    ]);
    expect(describeGlobalOutcome(runScenario('three-rivals').at('quorum').state, 3)).toBe(
      'In truth nothing has won yet.',
    );
  });
});

test('a value is chosen before its leader learns it', () => {
  const { at } = runScenario('by-letter');
  const describeOutcomes = (label: string) =>
    [0, 1].map((m) => describeGlobalOutcome(at(label).state, m));
  expect(describeOutcomes('decided')).toEqual([
    'In truth green has won in ballot 0, and nobody at the table knows it.',
    'In truth green has won in ballot 0, and nobody at the table knows it.',
  ]);
  expect(describeOutcomes('known')).toEqual([
    'In truth green has won in ballot 0, and R0 knows it.',
    'In truth green has won in ballot 0. R1 has not been told.',
  ]);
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

describe('in any game', () => {
  test('a local view has the own row and only received, accurate data on others', () => {
    const coverage = { votes: 0, crosses: 0, hidden: 0, hats: 0 };
    const check = (state: GameState, view: LocalView, globalView: LocalView['board']) => {
      for (const row of view.board.rows) {
        const real = globalView.rows[row.member]!;
        if (row.member === view.member) {
          expect(row).toEqual(real);
          continue;
        }
        expect(row.promisedBallot ?? 0).toBeLessThanOrEqual(real.promisedBallot ?? 0);
        for (const { ballot, votes, isCrossedOut, isUnknown, hat, intent } of row.cells) {
          const isReceived = hasReceivedVote(state, view.member, row.member, ballot);
          expect(votes).toEqual(isReceived ? listVotedValues(state, row.member, ballot) : []);
          if (isCrossedOut) expect(real.cells[ballot]!.isCrossedOut).toBe(true);
          expect(isUnknown).toBe(votes.length === 0 && !isCrossedOut);
          expect(intent).toBeNull();
          if (hat?.state === 'proposed') {
            const { value } = hat;
            const message = { kind: '2a', ballot, member: view.member, value: value! } as const;
            expect(findMessage(state, message)?.deliveries).toBeGreaterThan(0);
            coverage.hats += 1;
          }
          coverage.votes += votes.length;
          coverage.crosses += Number(isCrossedOut);
          coverage.hidden += Number(isUnknown && real.cells[ballot]!.votes.length > 0);
        }
      }
    };
    fc.assert(
      fc.property(fc.constantFrom(...SOUND_CONFIGS), arbitraryDraws(32), (setup, draws) => {
        const frame = playRandomGame(setup, draws).at(-1)!;
        const globalView = createBoardView(frame, undefined);
        for (const { member } of globalView.rows) {
          check(frame.state, createLocalView(frame, member, undefined), globalView);
        }
      }),
      { seed: SEED, numRuns: scaleRuns(600) },
    );
    for (const count of Object.values(coverage)) expect(count).toBeGreaterThan(50);
  });
});
