import { range } from 'd3-array';
import { BALLOT, LEADER, MODEL } from '../../engine/leader/position.ts';
import type { LeaderState } from '../../engine/leader/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listVotes } from '../../engine/spec/messages.ts';
import { memberName, valueName } from '../../engine/spec/names.ts';
import type { GridCell, GridColumn, GridRow, GridView } from '../grid/grid-view.ts';

/** Notes of the rows: no promise, the reader, and the order of the two other promises. */
const NOTES = ['no reply', 'you', '1st reply', '2nd reply'];

/** Creates R3's partial view or, after a proposal, the whole board. */
export function createLeaderView(state: LeaderState): GridView {
  return {
    rows: range(MODEL.acceptors).map((member) => createRow(state, member)),
    columns: range(MODEL.ballots).map((ballot) => createColumn(state, ballot)),
    focusedBallot: BALLOT,
    hasDisagreement: new Set(listChosen(state.spec).map(({ value }) => value)).size > 1,
  };
}

function createColumn({ triedValues }: LeaderState, ballot: number): GridColumn {
  const value = triedValues.at(-1);
  const proposal = value === undefined ? '?' : valueName(value);
  return {
    ballot,
    title: [`Ballot ${ballot}`, String(ballot)],
    subtitle:
      ballot === BALLOT
        ? [`you propose ${proposal}`, `you: ${proposal}`, 'you']
        : [`proposer ${memberName(ballot)}`, memberName(ballot)],
  };
}

function createRow(state: LeaderState, member: number): GridRow {
  const positionIndex = state.position.findIndex(([responder]) => responder === member);
  const maxBal = state.spec.maxBal[member]!;
  const isKnown = positionIndex >= 0 || state.triedValues.length > 0;
  return {
    member,
    name: memberName(member),
    note: NOTES[positionIndex + 1]!,
    isCrashed: false,
    promisedBallot: maxBal >= 0 && isKnown ? maxBal : null,
    cells: range(MODEL.ballots).map((ballot) => createCell(state, member, ballot)),
  };
}

function createCell(
  { position, spec, triedValues }: LeaderState,
  member: number,
  ballot: number,
): GridCell {
  const latestVote = position.find(([responder]) => responder === member);
  const isReported = latestVote !== undefined && (ballot >= latestVote[1] || member === LEADER);
  if (triedValues.length === 0 && ballot < BALLOT && !isReported) {
    return {
      member,
      ballot,
      votes: [],
      isClosed: false,
      isChosen: false,
      isUnknown: true,
      note: ['?'],
    };
  }
  const vote = listVotes(spec.messages, ballot).find(({ acceptor }) => acceptor === member);
  return {
    member,
    ballot,
    votes: vote ? [vote.value] : [],
    isClosed: ballot < spec.maxBal[member]!,
    isChosen: vote !== undefined && listChosen(spec).some((chosen) => chosen.ballot === ballot),
  };
}

/** Describes a row for assistive technology. */
export function describeRow({ name, note, cells }: GridRow): string {
  const votes = cells.flatMap(({ votes, ballot }) =>
    votes.map((value) => `accepted ${valueName(value)} in ballot ${ballot}`),
  );
  const none = cells.some(({ isUnknown }) => isUnknown) ? 'unknown' : 'accepted nothing';
  return `${name} (${note}): ${votes.join(', ') || none}.`;
}
