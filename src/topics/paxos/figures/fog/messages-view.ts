import {
  getLeader,
  getLearnedValue,
  getRecipient,
  getSender,
  isCrashed,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import type { GameState, MessageKey, SentMessage } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { NONE } from '../../engine/spec/types.ts';
import {
  type BoardView,
  type CellView,
  createBoardView,
  type GameFrame,
} from '../board/board-view.ts';
import type { MessageView, TableCell, TableRow } from '../table/table-view.ts';
import { createLocalView } from './local-view.ts';

/**
 * Creates a row with an inbox per machine, limited to the local view of `observer` unless it is
 * `null`.
 */
export function createMessageRows(
  frame: GameFrame,
  observer: number | null,
): readonly TableRow<MessageKey>[] {
  const { state } = frame;
  const board: BoardView =
    observer === null
      ? createBoardView(frame, undefined)
      : createLocalView(frame, observer, undefined).board;
  const latestBallot = observer === null ? board.focusedBallot : findLatestVisibleBallot(board);
  return board.rows.map(({ member, name, promisedBallot, cells }) => ({
    member,
    name,
    // Other members cannot distinguish a crash from a delay.
    isSilent: isCrashed(state, member) && (observer === null || observer === member),
    isLeader: latestBallot !== null && getLeader(state, latestBallot) === member,
    promisedBallot,
    ariaLabel:
      observer === member
        ? `${name}. Press to see the whole table.`
        : `Look through the eyes of ${name}`,
    cells: cells.map((cell) => createCell(state, cell, observer)),
    inbox: observer === null || observer === member ? listInbox(state, member) : [],
  }));
}

/** Returns the highest started ballot whose leader is drawn; `null` if there is none. */
function findLatestVisibleBallot({ rows }: BoardView): number | null {
  const started = rows.flatMap(({ cells }) =>
    cells.filter(({ hat }) => hat && hat.state !== 'idle'),
  );
  return started.length === 0 ? null : Math.max(...started.map(({ ballot }) => ballot));
}

function createCell(
  state: GameState,
  { member, ballot, isClosed, votes, hat, isUnknown }: CellView,
  observer: number | null,
): TableCell {
  const isOutcomeVisible =
    observer === null ||
    (!isUnknown &&
      getLeader(state, ballot) === observer &&
      getLearnedValue(state, ballot) !== NONE);
  return {
    ballot,
    isClosed,
    vote: votes[0] ?? null,
    hat: hat && hat.state !== 'idle' ? { value: hat.value } : null,
    isInChosenQuorum:
      isOutcomeVisible &&
      listChosen(state.spec).some(
        (chosen) => chosen.ballot === ballot && listMembers(chosen.quorum).includes(member),
      ),
    isUnknown,
  };
}

/** Lists the messages in flight to a member, in the order sent. */
function listInbox(state: GameState, recipient: number): readonly MessageView<MessageKey>[] {
  return state.network
    .filter((message) => message.inFlight > 0 && getRecipient(state, message) === recipient)
    .map((message) => createMessageView(state, message));
}

function createMessageView(state: GameState, message: SentMessage): MessageView<MessageKey> {
  const { kind, ballot, member, value, inFlight, isHeld } = message;
  const [from, to] = [getSender(state, message), getRecipient(state, message)].map(memberName);
  const hat = `hat ${ballot}`;
  const content = {
    '1a': `will you promise ballot ${ballot}?`,
    '1b': `I promise ballot ${ballot}`,
    '2a': `vote ${valueName(value)} in ballot ${ballot}`,
    '2b': `I have voted ${valueName(value)} in ballot ${ballot}`,
  }[kind];
  const motion = {
    '1a': { name: `promise ${ballot} ${member}`, from: hat, to: `wall ${member}` },
    '1b': { name: `promised ${ballot} ${member}`, from: `wall ${member}`, to: hat },
    '2a': { name: `vote ${ballot} ${member}`, from: hat },
    '2b': { name: `told ${ballot} ${member}`, from: `voted ${ballot} ${member}`, to: hat },
  }[kind];
  return {
    ...motion,
    message: { kind, ballot, member, value },
    text: kind,
    value: kind === '2a' || kind === '2b' ? value : null,
    copies: inFlight,
    isHeld,
    ariaLabel: `${from} to ${to}: ${content}${isHeld ? ', held back' : ''}${inFlight > 1 ? `, ${inFlight} copies` : ''}`,
  };
}
