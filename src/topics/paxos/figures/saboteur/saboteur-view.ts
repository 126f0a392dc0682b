import { range } from 'd3-array';
import { describeRequest } from '../../engine/saboteur/captions.ts';
import { getLeader, isPaused } from '../../engine/saboteur/machines.ts';
import type { PendingRequest, SaboteurEvent, SaboteurState } from '../../engine/saboteur/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listProposals, listVotes } from '../../engine/spec/messages.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { memberName, valueName } from '../../engine/spec/names.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { MessageView, TableCell, TableRow } from '../table/table-view.ts';

type RequestKey = Pick<PendingRequest, 'kind' | 'ballot' | 'to'>;

export interface SaboteurView {
  readonly machines: readonly TableRow<RequestKey>[];
  /** Distinct chosen values, in ballot order. */
  readonly winners: readonly number[];
  /** Member of the frame's first event that has one, or `NONE`. */
  readonly activeMember: number;
}

export function createSaboteurView(
  state: SaboteurState,
  events: readonly SaboteurEvent[],
): SaboteurView {
  const { board } = state.spec;
  return {
    machines: range(board.acceptors).map((member) => createRow(state, member)),
    winners: [...new Set(listChosen(state.spec).map(({ value }) => value))],
    activeMember: events.find(({ member }) => member !== NONE)?.member ?? NONE,
  };
}

function createRow(state: SaboteurState, member: number): TableRow<RequestKey> {
  const { spec, activeBallot } = state;
  const maxBal = spec.maxBal[member]!;
  const isSilent = isPaused(state, member);
  const name = memberName(member);
  const cells = range(spec.board.ballots).map((ballot) => createCell(state, member, ballot));
  const votes = cells.flatMap(({ ballot, vote }) =>
    vote === null ? [] : [`accepted ${valueName(vote)} in ballot ${ballot}`],
  );
  const clauses = [maxBal === NONE ? 'promised nothing' : `promised ballot ${maxBal}`, ...votes];
  return {
    member,
    name,
    isSilent,
    isLeader: activeBallot !== NONE && getLeader(state, activeBallot) === member,
    promisedBallot: maxBal > 0 ? maxBal : null,
    ariaLabel: `${name} has ${clauses.join(', ')}. Press to ${isSilent ? 'resume' : 'pause'} it.`,
    cells,
    inbox: state.pendingRequests
      .filter(({ to }) => to === member)
      .map((one) => createMessageView(state, one)),
  };
}

function createCell(state: SaboteurState, member: number, ballot: number): TableCell {
  const { spec, activeBallot } = state;
  const vote = listVotes(spec.messages, ballot).find(({ acceptor }) => acceptor === member);
  const value = listProposals(spec.messages, ballot)[0]?.value ?? null;
  const leading =
    getLeader(state, ballot) === member && (value !== null || activeBallot === ballot);
  return {
    ballot,
    isClosed: ballot < spec.maxBal[member]!,
    vote: vote?.value ?? null,
    hat: leading ? { value } : null,
    isInChosenQuorum: listChosen(spec).some(
      (c) => c.ballot === ballot && listMembers(c.quorum).includes(member),
    ),
  };
}

function createMessageView(
  state: SaboteurState,
  { copies, ...message }: PendingRequest,
): MessageView<RequestKey> {
  const { kind, ballot, to } = message;
  return {
    message,
    name: `${kind} ${ballot} ${to}`,
    text: kind === 'promise' ? `prepare(${ballot})` : 'accept',
    copies,
    value: kind === 'vote' ? listProposals(state.spec.messages, ballot)[0]!.value : null,
    ariaLabel: `${memberName(to)}, ${describeRequest(state, message)}${copies > 1 ? `, ${copies} copies` : ''}`,
  };
}
