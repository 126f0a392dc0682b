import {
  getLeader,
  getLearnedValue,
  listReceivedPromises,
  type Promise1b,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { NONE } from '../../engine/spec/types.ts';
import {
  type BoardView,
  type CellView,
  createBoardView,
  type GameFrame,
  type RowView,
} from '../board/board-view.ts';

/** Information about a peer that a member can derive from received promises and votes. */
interface PeerKnowledge {
  /** Highest ballot in the peer's received messages, or `NONE`. */
  readonly maxBal: number;
  /** Voted value by ballot. */
  readonly votes: ReadonlyMap<number, number>;
  /** Ballots in which the peer has not voted and never will. */
  readonly skippedBallots: ReadonlySet<number>;
}

/** The board restricted to one member's own state and received messages. */
export interface LocalView {
  readonly member: number;
  readonly board: BoardView;
  /** Sentences from `describeLocalState`. */
  readonly summary: readonly string[];
}

/** Creates a member's local view. `ballot` is the selected ballot, if any. */
export function createLocalView(
  frame: GameFrame,
  member: number,
  ballot: number | undefined,
): LocalView {
  const view = createBoardView(frame, ballot);
  const { state } = frame;
  const rows = view.rows.map((row) =>
    row.member === member
      ? row
      : maskRow(row, collectPeerKnowledge(state, member, row.member), state, member),
  );
  return {
    member,
    board: { ...view, rows },
    summary: describeLocalState(state, member),
  };
}

function collectPeerKnowledge(state: GameState, member: number, other: number): PeerKnowledge {
  const votes = new Map<number, number>();
  const skippedBallots = new Set<number>();
  let maxBal = NONE;
  for (const report of listAllReceivedPromises(state, member)) {
    if (report.acceptor !== other) continue;
    maxBal = Math.max(maxBal, report.ballot);
    if (report.votedBallot !== NONE) votes.set(report.votedBallot, report.votedValue);
    for (let b = report.votedBallot + 1; b < report.ballot; b += 1) skippedBallots.add(b);
  }
  for (const { kind, ballot, member: from, value, deliveries } of state.network) {
    if (kind !== '2b' || from !== other || deliveries === 0) continue;
    if (getLeader(state, ballot) !== member) continue;
    maxBal = Math.max(maxBal, ballot);
    votes.set(ballot, value);
  }
  return { maxBal, votes, skippedBallots };
}

function listLedBallots(state: GameState, member: number): readonly number[] {
  const ballots = Array.from({ length: state.config.board.ballots }, (_, ballot) => ballot);
  return ballots.filter((ballot) => getLeader(state, ballot) === member);
}

/** The promises that a member has received, in all the ballots it leads. */
function listAllReceivedPromises(state: GameState, member: number): readonly Promise1b[] {
  const promises: Promise1b[] = [];
  for (const ballot of listLedBallots(state, member)) {
    promises.push(...listReceivedPromises(state, ballot));
  }
  return promises;
}

/** Whether a member has received a 1a or 2a message of the ballot. */
function hasReceivedRequest(state: GameState, member: number, ballot: number): boolean {
  return state.network.some(
    (sent) =>
      sent.member === member &&
      sent.ballot === ballot &&
      sent.deliveries > 0 &&
      (sent.kind === '1a' || sent.kind === '2a'),
  );
}

function maskRow(row: RowView, peer: PeerKnowledge, state: GameState, member: number): RowView {
  const hasMaxBal = peer.maxBal !== NONE;
  return {
    ...row,
    note: hasMaxBal ? `promised ${peer.maxBal}` : 'unknown',
    isEmphasized: false,
    hasPromised: false,
    isCrashed: false,
    promisedBallot: peer.maxBal > 0 ? peer.maxBal : null,
    cells: row.cells.map((cell) => maskCell(cell, peer, state, member)),
    promise: null,
  };
}

function maskCell(cell: CellView, peer: PeerKnowledge, state: GameState, member: number): CellView {
  const vote = peer.votes.get(cell.ballot);
  const isSkipped = peer.skippedBallots.has(cell.ballot);
  const proposed = state.network.some(
    (sent) =>
      sent.kind === '2a' &&
      sent.member === member &&
      sent.ballot === cell.ballot &&
      sent.deliveries > 0,
  );
  const hat = cell.hat && hasReceivedRequest(state, member, cell.ballot) ? cell.hat : null;
  const place = `${memberName(cell.member)}, ballot ${cell.ballot}`;
  return {
    ...cell,
    votes: vote === undefined ? [] : [vote],
    pendingVote: null,
    isClosed: cell.ballot < peer.maxBal,
    isCrossedOut: isSkipped,
    hat: hat && !proposed ? { state: 'asked', value: null } : hat,
    intent: null,
    isLegal: false,
    isHinted: false,
    isChanged: false,
    isUnknown: vote === undefined && !isSkipped,
    ariaLabel: `${place}: ${vote === undefined ? (isSkipped ? 'will never vote here' : 'unknown') : `voted ${valueName(vote)}`}, as far as ${memberName(member)} was told.`,
  };
}

/**
 * Describes a member's promise and, for the ballots that it leads, received promises and learned
 * values.
 */
export function describeLocalState(state: GameState, member: number): readonly string[] {
  const name = memberName(member);
  const { board } = state.config;
  const sentences: string[] = [];
  const maxBal = state.spec.maxBal[member]!;
  sentences.push(
    maxBal === NONE
      ? `${name} has promised nothing.`
      : `${name} has promised or voted up to ballot ${maxBal}, and keeps to that.`,
  );
  for (const ballot of listLedBallots(state, member)) {
    const promiseCount = new Set(listReceivedPromises(state, ballot).map((r) => r.acceptor)).size;
    if (promiseCount > 0)
      sentences.push(
        `As the leader of ballot ${ballot} it has heard ${promiseCount} of ${board.acceptors}.`,
      );
    const learned = getLearnedValue(state, ballot);
    if (learned !== NONE)
      sentences.push(`It has counted the votes: ${valueName(learned)} has won.`);
  }
  return sentences;
}

/** Describes the chosen value and whether `member` (any member, if `null`) has learned it. */
export function describeGlobalOutcome(state: GameState, member: number | null): string {
  const chosen = listChosen(state.spec);
  if (chosen.length === 0) return 'In truth nothing has won yet.';
  const { ballot, value } = chosen[0]!;
  const won = `In truth ${valueName(value)} has won in ballot ${ballot}`;
  const learners = Array.from({ length: state.config.board.acceptors }, (_, m) => m).filter((m) =>
    chosen.some(
      (c) => getLeader(state, c.ballot) === m && getLearnedValue(state, c.ballot) !== NONE,
    ),
  );
  if (learners.length === 0) return `${won}, and nobody at the table knows it.`;
  if (member !== null && !learners.includes(member)) {
    return `${won}. ${memberName(member)} has not been told.`;
  }
  return `${won}, and ${memberName(member ?? learners[0]!)} knows it.`;
}
