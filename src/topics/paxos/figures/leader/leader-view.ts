import { range } from 'd3-array';
import { BALLOT, LEADER, MODEL } from '../../engine/leader/position.ts';
import type { LeaderState } from '../../engine/leader/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listVotes } from '../../engine/spec/messages.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { memberName, valueName } from '../../engine/spec/names.ts';

interface CellView {
  readonly ballot: number;
  readonly vote: number | null;
  /** Whether the cell is hidden from R3. */
  readonly isUnknown: boolean;
  /** Whether the ballot is below the member's promise. */
  readonly isClosed: boolean;
  /** Whether the vote belongs to a quorum that chose a value. */
  readonly isInChosenQuorum: boolean;
}

export interface RowView {
  readonly member: number;
  readonly name: string;
  /** Role below the name: “you”, “1st” or “2nd” (order of the promises), or “silent”. */
  readonly note: string;
  /** Whether the member has not answered R3. */
  readonly isSilent: boolean;
  /** `maxBal`, drawn as a wall before that column; `null` if hidden or not above 0. */
  readonly promisedBallot: number | null;
  readonly cells: readonly CellView[];
  readonly ariaLabel: string;
}

/** Creates the rows of R3's partial view or, after a proposal, of the whole board. */
export function createLeaderRows(state: LeaderState): readonly RowView[] {
  return range(MODEL.acceptors).map((member) => {
    const cells = range(MODEL.ballots).map((ballot) => createCell(state, member, ballot));
    const positionIndex = state.position.findIndex(([responder]) => responder === member);
    const maxBal = state.spec.maxBal[member]!;
    const note = ['silent', 'you', '1st', '2nd'][positionIndex + 1]!;
    const votes = cells.flatMap(({ vote, ballot }) =>
      vote === null ? [] : [`voted ${valueName(vote)} in ballot ${ballot}`],
    );
    const none = cells.some(({ isUnknown }) => isUnknown) ? 'nothing known' : 'no vote';
    return {
      member,
      name: memberName(member),
      note,
      isSilent: positionIndex < 0,
      promisedBallot:
        maxBal > 0 && (positionIndex >= 0 || state.triedValues.length > 0) ? maxBal : null,
      cells,
      ariaLabel: `${memberName(member)} (${note}): ${votes.join(', ') || none}.`,
    };
  });
}

function createCell(
  { position, spec, triedValues }: LeaderState,
  member: number,
  ballot: number,
): CellView {
  const latestVote = position.find(([responder]) => responder === member);
  const isReported = latestVote !== undefined && (ballot >= latestVote[1] || member === LEADER);
  const isUnknown = triedValues.length === 0 && ballot < BALLOT && !isReported;
  const vote = listVotes(spec.messages, ballot).find(({ acceptor }) => acceptor === member);
  return {
    ballot,
    vote: isUnknown ? null : (vote?.value ?? null),
    isUnknown,
    isClosed: !isUnknown && ballot < spec.maxBal[member]!,
    isInChosenQuorum:
      !isUnknown &&
      listChosen(spec).some((c) => c.ballot === ballot && listMembers(c.quorum).includes(member)),
  };
}
