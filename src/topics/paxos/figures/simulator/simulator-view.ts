import { range } from 'd3-array';
import { createRestart } from '../../engine/game/course.ts';
import {
  getLeader,
  isBallotStarted,
  isCrashed,
  listProposedValues,
} from '../../engine/game/messages.ts';
import { memberName } from '../../engine/game/names.ts';
import { listProposableValues } from '../../engine/game/protocol.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import { isRuleOff } from '../../engine/spec/broken-rules.ts';
import { NONE } from '../../engine/spec/types.ts';
import {
  countColumns,
  createBoardView,
  type GameFrame,
  getHighestBallot,
} from '../board/board-view.ts';
import { describeProgress, listChosenValues } from '../board/proposer-view.ts';
import type { GridView } from '../grid/grid-view.ts';
import type { MessageView } from '../messages/message-view.ts';

const MIN_COLUMNS = 3;

/** Button of the simulator. */
export interface Control {
  readonly label: string;
  readonly action: GameAction;
}

/** Finds the lowest ballot above all used ones whose proposer is running. */
function findNextBallot(state: GameState): number | undefined {
  return range(getHighestBallot(state) + 1, state.config.board.ballots).find(
    (ballot) => !isCrashed(state, getLeader(state, ballot)),
  );
}

/** Counts the columns: those of the whole run, and always one in which a ballot can be started. */
export function countSimulatorColumns(state: GameState, last: GameState): number {
  const needed = Math.max(MIN_COLUMNS, (findNextBallot(state) ?? 0) + 1);
  return Math.max(countColumns(state, last, 1), Math.min(state.config.board.ballots, needed));
}

/** Returns the ballot whose proposer has just acted, or else the highest, so that it seldom changes. */
export function getCurrentBallot({ state, events }: GameFrame): number {
  const event = events.find(({ kind }) => kind === 'ask' || kind === 'propose');
  const ballot = event?.ballot ?? getHighestBallot(state);
  return ballot === NONE ? (findNextBallot(state) ?? 0) : ballot;
}

/** Creates a board whose headings have each proposer's progress, and whose cells leave room for messages. */
export function createMessageBoardView(
  frame: GameFrame,
  messages: readonly MessageView[],
  columns: number,
  focusedBallot: number,
): GridView {
  const { state } = frame;
  const view = createBoardView(frame, { columns, focusedBallot });
  const occupied = new Set(messages.map(({ member, ballot }) => member * columns + ballot));
  return {
    ...view,
    rows: view.rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell) =>
        occupied.has(cell.member * columns + cell.ballot) ? { ...cell, note: undefined } : cell,
      ),
    })),
    columns: view.columns.map(({ ballot }) => {
      const leader = memberName(getLeader(state, ballot));
      return {
        ballot,
        title: [
          `Ballot ${ballot}, proposer ${leader}`,
          `Ballot ${ballot}, ${leader}`,
          `Ballot ${ballot}`,
          String(ballot),
        ],
        subtitle: describeProgress(state, ballot),
      };
    }),
  };
}

/** Lists the ballots among the first `columns` for which no message has been sent. */
export function listUnusedBallots(state: GameState, columns: number): readonly number[] {
  return range(columns).filter(
    (ballot) => !isBallotStarted(state, ballot) && listProposedValues(state, ballot).length === 0,
  );
}

/** Lists an acceptor's buttons: Crash or Restart, and Erase if the rule against it is off. */
export function listAcceptorControls(state: GameState, member: number): readonly Control[] {
  return [
    isCrashed(state, member)
      ? { label: 'Restart', action: createRestart(state, member) }
      : { label: 'Crash', action: { type: 'crash', member } },
    ...(isRuleOff(state.config.board, 'prune')
      ? [{ label: 'Erase', action: { type: 'prune', member } } as const]
      : []),
  ];
}

/** Describes what the reader can do while no message is in flight. */
export function describeNextStep(state: GameState, ballot: number): string {
  if (listChosenValues(state).length > 1)
    return 'Two values are chosen, so safety is violated. Step back to see how, or press Reset.';
  if (listProposableValues(state, ballot).length > 0) {
    return `Pick a value for ${memberName(getLeader(state, ballot))} to propose in ballot ${ballot}.`;
  }
  const next = findNextBallot(state);
  if (next === undefined)
    return 'No running proposer has a ballot left. Restart one, or press Reset.';
  return getHighestBallot(state) === NONE
    ? `Start ballot ${next} with the button at the top of its column. Step then delivers the oldest message.`
    : `Start ballot ${next} with the button at the top of its column.`;
}
