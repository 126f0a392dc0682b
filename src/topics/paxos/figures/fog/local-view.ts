import { range } from 'd3-array';
import { capitalize } from '#core/format.ts';
import { getLeader, getLearnedValue, listReceivedPromises } from '../../engine/game/messages.ts';
import { formatMembers, memberName, valueName } from '../../engine/game/names.ts';
import type { GameState } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { GridRow, GridView } from '../grid/grid-view.ts';

/** Information about a peer that a member can derive from received promises and votes. */
interface PeerKnowledge {
  /** Highest ballot in the peer's received messages, or `NONE`. */
  readonly maxBal: number;
  /** Voted value by ballot. */
  readonly votes: ReadonlyMap<number, number>;
  /** Ballots in which the peer has not voted and never will. */
  readonly skippedBallots: ReadonlySet<number>;
}

/** Restricts a board to one member's own state and the messages that it has received. */
export function toLocalView(view: GridView, state: GameState, observer: number): GridView {
  const isOwn = (ballot: number) => getLeader(state, ballot) === observer;
  const isLearned = (ballot: number) => isOwn(ballot) && getLearnedValue(state, ballot) !== NONE;
  const rows = view.rows
    .map((row) =>
      row.member === observer
        ? row
        : maskRow(row, collectPeerKnowledge(state, observer, row.member)),
    )
    .map((row) => ({
      ...row,
      cells: row.cells.map((cell) => ({
        ...cell,
        isChosen: cell.isChosen && cell.votes.length > 0 && isLearned(cell.ballot),
        note: cell.isUnknown || isOwn(cell.ballot) ? cell.note : undefined,
      })),
    }));
  const columns = view.columns.map((column) =>
    isOwn(column.ballot) ? column : { ...column, subtitle: [] },
  );
  return { rows, columns, focusedBallot: null, hasDisagreement: false };
}

function collectPeerKnowledge(state: GameState, member: number, other: number): PeerKnowledge {
  const votes = new Map<number, number>();
  const skippedBallots = new Set<number>();
  let maxBal = NONE;
  const promises = range(state.config.board.ballots)
    .filter((ballot) => getLeader(state, ballot) === member)
    .flatMap((ballot) => listReceivedPromises(state, ballot));
  for (const report of promises) {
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

function maskRow(row: GridRow, { maxBal, votes, skippedBallots }: PeerKnowledge): GridRow {
  return {
    ...row,
    note: maxBal === NONE ? 'unknown' : `promised ${maxBal}`,
    // Other members cannot distinguish a crash from a delay.
    isCrashed: false,
    promisedBallot: maxBal === NONE ? null : maxBal,
    cells: row.cells.map(({ member, ballot, isChosen }) => {
      const vote = votes.get(ballot);
      const isUnknown = vote === undefined && !skippedBallots.has(ballot);
      return {
        member,
        ballot,
        votes: vote === undefined ? [] : [vote],
        isClosed: ballot < maxBal,
        isChosen,
        isUnknown,
        note: isUnknown ? ['?'] : undefined,
      };
    }),
  };
}

/** Lists the members that have learned a chosen value. */
export function listLearners(state: GameState): readonly number[] {
  const learned = listChosen(state.spec).filter(
    ({ ballot }) => getLearnedValue(state, ballot) !== NONE,
  );
  return [...new Set(learned.map(({ ballot }) => getLeader(state, ballot)))];
}

/** Describes whether `observer`, or with `null` any member, has learned the chosen value. */
export function describeKnowledge(state: GameState, observer: number | null): string {
  const [chosen] = listChosen(state.spec);
  if (!chosen) {
    return observer === null
      ? 'You see every node and every message. A node sees only its own state and what it has received.'
      : `${memberName(observer)} knows its own row, and the replies that it has received as a proposer.`;
  }
  const fact = `${capitalize(valueName(chosen.value))} is chosen`;
  const learners = listLearners(state);
  if (learners.length === 0) return `${fact}, but no node has learned that yet.`;
  return observer === null || learners.includes(observer)
    ? `${fact}, and ${formatMembers(observer === null ? learners : [observer])} learned that from a quorum of replies.`
    : `${fact}, but ${memberName(observer)} has not learned that.`;
}
