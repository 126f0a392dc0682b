import { range } from 'd3-array';
import type { FrameOf } from '#core/engine.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import {
  getLeader,
  getPromiseSenders,
  isCrashed,
  listProposedValues,
  listVotedValues,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { isRuleOff } from '../../engine/spec/broken-rules.ts';
import { type ChosenValue, listChosen } from '../../engine/spec/chosen.ts';
import { isSound } from '../../engine/spec/invariants.ts';
import { findChoosingQuorums } from '../../engine/spec/safety.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { GridCell, GridColumn, GridView, Wordings } from '../grid/grid-view.ts';

export type GameFrame = FrameOf<typeof gameEngine>;

export interface BoardOptions {
  /** Number of ballots that are drawn. */
  readonly columns: number;
  readonly focusedBallot: number | null;
  /** Whether promises and closed cells are drawn. */
  readonly showsPromises?: boolean;
}

const PROMISE_NOTE: Wordings = ['✓ promise received', '✓ promised', '✓'];

/** Returns the highest ballot that has a message, or `NONE`. */
export function getHighestBallot({ spec }: GameState): number {
  return spec.messages.reduce((highest, { ballot }) => Math.max(highest, ballot), NONE);
}

/** Counts the ballots to draw: those that the whole run uses, and `spare` more. */
export function countColumns(state: GameState, last: GameState, spare: number): number {
  const used = Math.max(0, getHighestBallot(state), getHighestBallot(last)) + 1;
  return Math.min(state.config.board.ballots, used + spare);
}

/** Returns the ballot of the frame's event, or else the highest one; `null` before the first. */
export function getActiveBallot({ state, events }: GameFrame): number | null {
  const ballot = events.find((event) => event.ballot !== NONE)?.ballot ?? getHighestBallot(state);
  return ballot === NONE ? null : ballot;
}

export const hasPhase1 = ({ config }: GameState): boolean =>
  !isRuleOff(config.board, 'skip-phase-1');

export function createBoardView({ state, events }: GameFrame, options: BoardOptions): GridView {
  const { columns, focusedBallot, showsPromises = true } = options;
  const chosen = listChosen(state.spec);
  const change = events.find(({ kind }) => kind === 'promise' || kind === 'vote');
  const promised = focusedBallot === null ? 0 : getPromiseSenders(state, focusedBallot);
  const createCell = (member: number, ballot: number, maxBal: number): GridCell => {
    const votes = listVotedValues(state, member, ballot);
    const hasNote = ballot === focusedBallot && votes.length === 0 && (promised >> member) & 1;
    return {
      member,
      ballot,
      votes,
      isClosed: showsPromises && ballot < maxBal,
      isChosen: chosen.some((c) => c.ballot === ballot && votes.includes(c.value)),
      isChanged: change?.member === member && change.ballot === ballot,
      note: hasNote ? PROMISE_NOTE : undefined,
    };
  };
  return {
    rows: state.spec.maxBal.map((maxBal, member) => {
      const promise = maxBal === NONE ? 'no promise' : `promised ${maxBal}`;
      return {
        member,
        name: memberName(member),
        note: isCrashed(state, member) ? 'crashed' : showsPromises ? promise : '',
        isCrashed: isCrashed(state, member),
        promisedBallot: showsPromises && maxBal !== NONE ? maxBal : null,
        cells: range(columns).map((ballot) => createCell(member, ballot, maxBal)),
      };
    }),
    columns: range(columns).map((ballot) => createColumn(state, ballot)),
    focusedBallot,
    hasDisagreement: chosen.some(({ value }) => value !== chosen[0]!.value),
  };
}

function createColumn(state: GameState, ballot: number): GridColumn {
  const leader = memberName(getLeader(state, ballot));
  const values = listProposedValues(state, ballot).map(valueName).join(', ');
  return {
    ballot,
    title: [`Ballot ${ballot}`, String(ballot)],
    subtitle: [
      ...(values
        ? [`${leader} proposes ${values}`, `${leader}: ${values}`]
        : [`proposer ${leader}`]),
      `by ${leader}`,
      leader,
    ],
  };
}

/** Adds to each column whether its ballot has chosen a value, or still can. */
export function withOutcomes(view: GridView, state: GameState): GridView {
  const chosen = listChosen(state.spec);
  const columns = view.columns.map((column) => {
    const here = chosen.filter(({ ballot }) => ballot === column.ballot);
    const outcome = describeOutcome(state, column.ballot, here);
    return { ...column, outcome, isChosen: here.length > 0 };
  });
  return { ...view, columns };
}

function describeOutcome(
  state: GameState,
  ballot: number,
  chosen: readonly ChosenValue[],
): Wordings {
  if (chosen.length > 0) {
    const values = chosen.map(({ value }) => valueName(value)).join(', ');
    return [`${values} chosen`, 'chosen', '✓'];
  }
  if (listProposedValues(state, ballot).length === 0) return [];
  // Without all rules, promises do not show what can still be chosen.
  if (!isSound(state.config.board)) return ['not chosen', '–'];
  return findChoosingQuorums(state.spec, ballot).some((quorum) => quorum !== null)
    ? ['can still be chosen', 'still open', 'open', '…']
    : ['can never be chosen', 'has failed', 'failed', '×'];
}
