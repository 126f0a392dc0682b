import { describe, expect, test } from 'vitest';
import type { GridCell, GridView } from '../grid/grid-view.ts';
import { runScenario } from '../testing/frames.ts';
import { createBoardView, type GameFrame, getActiveBallot, withOutcomes } from './board-view.ts';
import { getCellAction } from './cell-actions.ts';
import { createProposerView, listChosenValues } from './proposer-view.ts';

const [GREEN, BLUE] = [0, 1];

function createView(frame: GameFrame): GridView {
  const options = {
    columns: frame.state.config.board.ballots,
    focusedBallot: getActiveBallot(frame),
  };
  return withOutcomes(createBoardView(frame, options), frame.state);
}
const listCells = (view: GridView, matches: (cell: GridCell) => boolean): readonly string[] =>
  view.rows.flatMap((row) => row.cells.filter(matches).map((cell) => `${row.name}@${cell.ballot}`));

describe('when R3 has promises from R0, R2 and itself', () => {
  const frame = runScenario('three-rivals').at('quorum');
  const view = createView(frame);

  test('the board has the promises and accepted values', () => {
    expect(view.rows.map((row) => row.promisedBallot)).toEqual([3, 1, 3, 3, 2]);
    expect(listCells(view, (cell) => cell.votes.includes(GREEN))).toEqual(['R1@1', 'R3@1']);
    expect(listCells(view, (cell) => cell.votes.includes(BLUE))).toEqual(['R2@2']);
    expect(listCells(view, (cell) => cell.note !== undefined)).toEqual(['R0@3', 'R2@3', 'R3@3']);
    expect(listCells(view, (cell) => cell.isClosed && cell.member === 4)).toEqual(['R4@0', 'R4@1']);
  });

  test('ballot 1 has failed, and ballot 2 is open', () => {
    expect(view.columns[1]!.outcome).toContain('failed');
    expect(view.columns[2]!.outcome).toContain('open');
  });

  test('only the value of the highest report may be proposed', () => {
    const { options, replies } = createProposerView(frame.state, 3);
    expect(options.map(({ isLegal }) => isLegal)).toEqual([false, true, false]);
    expect(replies.filter(({ isHighest }) => isHighest).map(({ members }) => members)).toEqual([
      'R2',
    ]);
  });

  test('a cell takes its acceptor’s next step, and the proposer’s cell offers the values', () => {
    const press = (member: number, ballot: number) =>
      getCellAction(frame.state, { member, ballot });
    expect(press(1, 2)).toEqual({ type: 'vote', ballot: 2, member: 1, value: BLUE });
    expect(press(4, 3)).toEqual({ type: 'promise', ballot: 3, member: 4 });
    expect(press(4, 4)).toEqual({ type: 'ask', ballot: 4 });
    expect(press(3, 3)).toBeNull();
  });
});

test('ballot 0 fails at the third promise for ballot 1', () => {
  const { at } = runScenario('kill-red');
  const isOpen = (label: string) => createView(at(label)).columns[0]!.outcome!.includes('open');
  expect(['red-close', 'one-cross', 'red-dead'].map(isOpen)).toEqual([true, true, false]);
});

test('both quorums are marked if two values are chosen', () => {
  const frame = runScenario('many-columns').at('two-winners');
  const view = createView(frame);
  expect(view.hasDisagreement).toBe(true);
  expect(listCells(view, (cell) => cell.isChosen).join(' ')).toBe('R0@3 R0@5 R1@5 R2@3 R2@5 R3@3');
  expect(listChosenValues(frame.state).map(({ name }) => name)).toEqual(['red', 'blue']);
});

test('a crashed proposer is marked, and can propose nothing', () => {
  const frame = runScenario('leader-dead').at('gone');
  expect(createView(frame).rows[0]!.isCrashed).toBe(true);
  expect(createProposerView(frame.state, 0).isReady).toBe(false);
});

test('any value is allowed if the acceptors without a value form a quorum', () => {
  const { options } = createProposerView(runScenario('dead-leader').at('free').state, 1);
  expect(options.map(({ isLegal }) => isLegal)).toEqual([true, true, true]);
});
