import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { gameEngine } from '../../engine/game/engine.ts';
import { findHint } from '../../engine/game/hint.ts';
import { getLeader, listVotedValues } from '../../engine/game/messages.ts';
import { arbitraryDraws, playRandomGame, SOUND_CONFIGS } from '../../engine/game/testing/games.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { findChoosingQuorums } from '../../engine/spec/safety.ts';
import { runScenario, SEED } from '../testing/frames.ts';
import { type BoardView, type CellView, createBoardView } from './board-view.ts';

const rivals = runScenario('three-rivals');
const GREEN = 0;
const BLUE = 1;

const listCells = (view: BoardView, matches: (cell: CellView) => boolean) =>
  view.rows.flatMap((row) =>
    row.cells.filter(matches).map((cell) => `${row.name} at ${cell.ballot}`),
  );

describe('the board when R3 has its quorum', () => {
  const frame = rivals.at('quorum');
  const view = createBoardView(frame, undefined);

  test('columns: two cannot choose, blue is choosable in 2 and safe in 3, the rest are open', () => {
    expect(view.columns.map((c) => c.statusText)).toEqual([
      ...['dead', 'dead', 'b is live', 'b is safe', 'open', 'open'],
    ]);
    expect(view.columns.map((c) => c.maxVotes)).toEqual([0, 2, 3, 5, 5, 5]);
    expect(view.quorumSize).toBe(3);
    expect(view.columns[2]!.chips.map((chip) => chip.state)).toEqual(['dead', 'live', 'dead']);
    expect(listMembers(view.columns[2]!.chips[BLUE]!.quorum)).toEqual([1, 2, 4]);
    expect(view.columns[3]!.chips.map((chip) => chip.isSafe)).toEqual([false, true, false]);
  });

  test('rows have the promised ballot, and empty cells below it are crossed out', () => {
    expect(view.rows.map((row) => row.promisedBallot)).toEqual([3, 1, 3, 3, 2]);
    expect(listCells(view, (cell) => cell.isCrossedOut)).toEqual([
      ...['R0 at 0', 'R0 at 1', 'R0 at 2', 'R1 at 0', 'R2 at 0', 'R2 at 1'],
      ...['R3 at 0', 'R3 at 2', 'R4 at 0', 'R4 at 1'],
    ]);
  });

  test('votes, leader states and received promises', () => {
    expect(listCells(view, (cell) => cell.votes.includes(GREEN))).toEqual(['R1 at 1', 'R3 at 1']);
    expect(listCells(view, (cell) => cell.votes.includes(BLUE))).toEqual(['R2 at 2']);
    const hats = view.columns.map(({ ballot }) => view.rows[ballot % 5]!.cells[ballot]!.hat);
    expect(hats.map((hat) => hat?.state)).toEqual([
      ...['idle', 'proposed', 'proposed', 'choosing', 'idle', 'idle'],
    ]);
    expect(view.promisesSummary).toBe('3 of 5: a quorum');
    expect(view.rows.map((row) => row.promise)).toEqual([
      { text: 'had not voted', value: null, isReceived: true, isHighest: false },
      { text: 'no reply', value: null, isReceived: false, isHighest: false },
      { text: 'in ballot 2', value: BLUE, isReceived: true, isHighest: true },
      { text: 'in ballot 1', value: GREEN, isReceived: true, isHighest: false },
      { text: 'no reply', value: null, isReceived: false, isHighest: false },
    ]);
    expect(view.rows.map((row) => row.note)).toEqual([
      ...['promised 3', 'promised 1', 'promised 3', 'promised 3', 'promised 2'],
    ]);
  });

  test('the hinted cell is the first move of the shortest path to a decision', () => {
    expect(findHint(frame.state)!.moves[0]).toEqual({
      type: 'vote',
      ballot: 2,
      member: 1,
      value: BLUE,
    });
    expect(listCells(view, (cell) => cell.isHinted)).toEqual(['R1 at 2']);
    expect(view.hint!.move).toEqual(findHint(frame.state)!.moves[0]);
  });

  test('a selected ballot gets the focus unless it is out of range', () => {
    expect(view.focusedBallot).toBe(3);
    expect(createBoardView(frame, 2).focusedBallot).toBe(2);
    expect(createBoardView(frame, 2).focusedBallot).toBe(2);
    expect(createBoardView(frame, 9).focusedBallot).toBe(3);
  });
});

test('red stops being choosable at the third promise', () => {
  const run = runScenario('kill-red');
  const red = (label: string) =>
    createBoardView(run.at(label), undefined).columns[0]!.chips[2]!.state;
  expect(['red-close', 'one-cross', 'red-dead'].map(red)).toEqual(['live', 'live', 'dead']);
  expect(createBoardView(run.at('red-dead'), undefined).columns[0]!.maxVotes).toBe(2);
});

test('a decided column names the chosen value, and hints stop', () => {
  const view = createBoardView(rivals.at('decided'), undefined);
  expect(view.columns[3]).toMatchObject({ statusText: 'b won', isEmphasized: true });
  expect(view.columns[3]!.chips[BLUE]!.state).toBe('locked');
  expect(view.hint).toBeNull();
  expect(listCells(view, (cell) => cell.isHinted)).toEqual([]);
});

test('two chosen values are both displayed', () => {
  const view = createBoardView(runScenario('many-columns').at('two-winners'), undefined);
  expect(view.columns.map((c) => c.statusText).filter((word) => word.endsWith('won'))).toEqual([
    ...['r won', 'b won'],
  ]);
  expect(view.hasPhase1).toBe(false);
});

test('a crashed member is marked and has no legal move', () => {
  const view = createBoardView(runScenario('dead-leader').at('gone'), undefined);
  expect(view.rows[0]).toMatchObject({ note: 'away', isCrashed: true });
  expect(view.rows[0]!.cells.filter((cell) => cell.isLegal)).toEqual([]);
});

const config = fc.constantFrom(...SOUND_CONFIGS);

describe('in any game', () => {
  test('cells match the engine’s votes and legality', () => {
    fc.assert(
      fc.property(config, arbitraryDraws(32), (setup, draws) => {
        const frame = playRandomGame(setup, draws).at(-1)!;
        const { state } = frame;
        const view = createBoardView(frame, undefined);
        for (const cell of view.rows.flatMap((row) => row.cells)) {
          const { member, ballot, intent } = cell;
          const voted = listVotedValues(state, member, ballot);
          const below = ballot < state.spec.maxBal[member]!;
          expect(cell.votes).toEqual(voted);
          expect(cell.isCrossedOut).toBe(below && voted.length === 0);
          expect(cell.hat !== null).toBe(getLeader(state, ballot) === member);
          if (intent === null || intent.type === 'choose') continue;
          const refused = gameEngine.refusalReason(state, intent) !== null;
          expect(cell.ariaLabel.includes('which is refused')).toBe(refused);
          if (cell.isLegal || cell.pendingVote !== null || cell.isHinted)
            expect(refused).toBe(false);
        }
      }),
      { seed: SEED, numRuns: 400 },
    );
  });

  test('chip states match the chosen and choosable values', () => {
    fc.assert(
      fc.property(config, arbitraryDraws(32), (setup, draws) => {
        const frame = playRandomGame(setup, draws).at(-1)!;
        const { spec } = frame.state;
        const chosen = listChosen(spec);
        for (const { ballot, chips, maxVotes } of createBoardView(frame, undefined).columns) {
          const open = findChoosingQuorums(spec, ballot);
          for (const { value, state } of chips) {
            const won = chosen.some((c) => c.ballot === ballot && c.value === value);
            expect(state === 'locked').toBe(won);
            expect(state === 'dead').toBe(open[value] === null);
          }
          // All quorums are of one size here: enough can vote, or no colour can win.
          const needed = listMembers(setup.board.quorums2[0]!).length;
          expect(maxVotes >= needed).toBe(chips.some(({ state }) => state !== 'dead'));
        }
      }),
      { seed: SEED, numRuns: 400 },
    );
  });
});
