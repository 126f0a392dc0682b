import { range } from 'd3-array';
import { capitalize } from '#core/format.ts';
import { findHint } from '../../engine/game/hint.ts';
import {
  getLeader,
  getPromiseSenders,
  isBallotStarted,
  isCrashed,
  listCountedQuorums,
  listProposedValues,
  listReceivedPromises,
  listVotedValues,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameEvent, GameState } from '../../engine/game/types.ts';
import { listChosen } from '../../engine/spec/chosen.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { findChoosingQuorums, findConflictingChoice } from '../../engine/spec/safety.ts';
import { NONE } from '../../engine/spec/types.ts';

/** Effect of a press on a cell: an action, or opening the choice of a value to propose. */
export type CellIntent = GameAction | { readonly type: 'choose'; readonly ballot: number };

export interface CellView {
  readonly member: number;
  readonly ballot: number;
  /** Values voted for; more than one only if a rule is disabled. */
  readonly votes: readonly number[];
  /** Value that the member may vote for now, if any. */
  readonly pendingVote: number | null;
  /** Whether the ballot is below the member's `maxBal`. */
  readonly isClosed: boolean;
  /** Whether the member has not voted in this ballot and never will. */
  readonly isCrossedOut: boolean;
  /** Leader marker; `null` unless the member leads this ballot. */
  readonly hat: HatView | null;
  /** `null` if the cell cannot be pressed. */
  readonly intent: CellIntent | null;
  /** Whether the intent is legal and not useless. */
  readonly isLegal: boolean;
  /** Whether a press makes the hinted move. */
  readonly isHinted: boolean;
  /** Whether an event of this frame affected the cell. */
  readonly isChanged: boolean;
  /** Whether the cell is hidden in a member's local view. */
  readonly isUnknown: boolean;
  readonly ariaLabel: string;
}

/** Hat that marks a ballot's leader, with its progress. */
export interface HatView {
  readonly state: 'idle' | 'asked' | 'choosing' | 'proposed';
  /** Proposed value, the later one if there are two; `null` before the proposal. */
  readonly value: number | null;
}

/** Vote that a member's promise reported to the focused ballot's leader. */
export interface PromiseView {
  readonly text: string;
  readonly value: number | null;
  readonly isReceived: boolean;
  readonly isHighest: boolean;
}

export interface RowView {
  readonly member: number;
  readonly name: string;
  /** Status below the name, such as “promised 3”. */
  readonly note: string;
  /** Whether the member promised or voted in this frame. */
  readonly isEmphasized: boolean;
  /** Whether the member has promised the focused ballot. */
  readonly hasPromised: boolean;
  readonly isCrashed: boolean;
  /** `maxBal`, drawn as a wall at the left edge of that column; `null` unless above 0. */
  readonly promisedBallot: number | null;
  readonly cells: readonly CellView[];
  readonly promise: PromiseView | null;
}

/** Status of one value in one ballot. */
export interface ChipView {
  readonly value: number;
  /**
   * `dead`: cannot be chosen. `open`: can be. `live`: can be, and is proposed. `locked`: chosen.
   */
  readonly state: 'dead' | 'open' | 'live' | 'locked';
  /** Whether the value is safe in this ballot while some other value is not. */
  readonly isSafe: boolean;
  /** Bit set of the quorum that chose the value or still can; 0 if there is none. */
  readonly quorum: number;
}

export interface ColumnView {
  readonly ballot: number;
  readonly leader: string;
  readonly chips: readonly ChipView[];
  /** Highest number of votes that one value can still reach. */
  readonly maxVotes: number;
  readonly statusText: string;
  readonly isEmphasized: boolean;
}

export interface BoardView {
  readonly rows: readonly RowView[];
  readonly columns: readonly ColumnView[];
  /** Selected or most recently active ballot; `null` before any has started. */
  readonly focusedBallot: number | null;
  /** Size of the smallest phase 2 quorum. */
  readonly quorumSize: number;
  readonly promisesSummary: string;
  /** False with `skip-phase-1`. */
  readonly hasPhase1: boolean;
  readonly hint: { readonly text: string; readonly move: GameAction } | null;
}

export interface GameFrame {
  readonly index: number;
  readonly state: GameState;
  readonly action: GameAction | null;
  readonly events: readonly GameEvent[];
}

/** The letter that stands for a value, beside its shape and colour. */
const VALUE_LETTERS = ['g', 'b', 'r'];

/** Returns the ballot of the frame's event, or else the highest one started. */
export function getFocusedBallot({ state, events }: GameFrame): number | null {
  const event = events.find((e) => e.ballot !== NONE);
  if (event) return event.ballot;
  const { ballots } = state.config.board;
  return (
    range(ballots).findLast(
      (b) => isBallotStarted(state, b) || listProposedValues(state, b).length > 0,
    ) ?? null
  );
}

/** Creates the view of a frame. `selected` is the ballot that the reader selected, if any. */
export function createBoardView(frame: GameFrame, selected: number | undefined): BoardView {
  const { state, events } = frame;
  const { board } = state.config;
  const inRange = selected !== undefined && selected < board.ballots;
  const focusedBallot = inRange ? selected : getFocusedBallot(frame);
  const hint = listChosen(state.spec).length === 0 ? findHint(state) : null;
  const rows = range(board.acceptors).map((member) =>
    createRow(state, events, member, focusedBallot, hint?.moves[0]),
  );
  const promiseSenders = focusedBallot === null ? 0 : getPromiseSenders(state, focusedBallot);
  const hasQuorum = focusedBallot !== null && listCountedQuorums(state, focusedBallot).length > 0;
  const count = listMembers(promiseSenders).length;
  return {
    rows,
    columns: range(board.ballots).map((ballot) => createColumn(state, ballot)),
    focusedBallot,
    quorumSize: Math.min(...board.quorums2.map((q) => listMembers(q).length)),
    promisesSummary: `${count} of ${board.acceptors}: ${hasQuorum ? 'a quorum' : 'no quorum yet'}`,
    hasPhase1: board.broken !== 'skip-phase-1',
    hint: hint && { text: capitalize(hint.reason), move: hint.moves[0]! },
  };
}

function createRow(
  state: GameState,
  events: readonly GameEvent[],
  member: number,
  focus: number | null,
  hintAction: GameAction | undefined,
): RowView {
  const maxBal = state.spec.maxBal[member]!;
  const ownEvent = events.find(
    (e) => e.member === member && (e.kind === 'promise' || e.kind === 'vote'),
  );
  const hasPromised =
    focus !== null &&
    state.spec.messages.some((m) => m.type === '1b' && m.ballot === focus && m.acceptor === member);
  const hasCrashed = isCrashed(state, member);
  return {
    member,
    name: memberName(member),
    note: hasCrashed ? 'away' : describeMaxBal(state, member),
    isEmphasized: ownEvent !== undefined,
    hasPromised,
    isCrashed: hasCrashed,
    promisedBallot: maxBal > 0 ? maxBal : null,
    cells: range(state.config.board.ballots).map((ballot) =>
      createCell(state, events, member, ballot, hintAction),
    ),
    promise: focus === null ? null : createPromiseView(state, focus, member),
  };
}

function describeMaxBal({ spec }: GameState, member: number): string {
  const maxBal = spec.maxBal[member]!;
  if (maxBal === NONE) return 'no promise';
  const promised = spec.messages.some(
    (m) => m.type === '1b' && m.acceptor === member && m.ballot === maxBal,
  );
  if (!promised) return `voted in ${maxBal}`;
  return `promised ${maxBal}`;
}

function createPromiseView(state: GameState, ballot: number, member: number): PromiseView {
  const reports = listReceivedPromises(state, ballot);
  const report = reports.findLast((r) => r.acceptor === member);
  const noVote = { value: null, isHighest: false };
  if (!report) return { ...noVote, text: 'no reply', isReceived: false };
  if (report.votedBallot === NONE) return { ...noVote, text: 'had not voted', isReceived: true };
  const highest = reports.every((r) => r.votedBallot <= report.votedBallot);
  const text = `in ballot ${report.votedBallot}`;
  return {
    text,
    value: report.votedValue,
    isReceived: true,
    isHighest: highest && reports.length > 1,
  };
}

function createCell(
  state: GameState,
  events: readonly GameEvent[],
  member: number,
  ballot: number,
  hintAction: GameAction | undefined,
): CellView {
  const maxBal = state.spec.maxBal[member]!;
  const votes = listVotedValues(state, member, ballot);
  const intent = getCellIntent(state, member, ballot);
  const legal = intent.type === 'choose' ? canPropose(state, ballot) : rules.isLegal(state, intent);
  const isBarred = ballot < maxBal && state.config.board.broken !== 'break-promise';
  const hat = getLeader(state, ballot) === member ? createHat(state, ballot) : null;
  // Starting a ballot below the leader's own promise is legal but useless.
  const idle = intent.type === 'ask' && ballot < maxBal;
  const isChanged = events.some(
    (e) =>
      e.ballot === ballot &&
      e.member === member &&
      ['vote', 'propose', 'ask', 'promise'].includes(e.kind),
  );
  const useless = idle || isVoteByCrashedMember(intent, state);
  return {
    member,
    ballot,
    votes,
    pendingVote: intent.type === 'vote' && legal ? intent.value : null,
    isClosed: ballot < maxBal,
    isCrossedOut: votes.length === 0 && isBarred,
    hat,
    intent,
    isLegal: legal && !useless,
    isHinted: hintAction !== undefined && matchesAction(intent, hintAction),
    isChanged,
    isUnknown: false,
    ariaLabel: describeCell(state, member, ballot, votes, legal, intent),
  };
}

function isVoteByCrashedMember(intent: CellIntent, state: GameState): boolean {
  return intent.type === 'vote' && isCrashed(state, intent.member);
}

/** Whether a press leads to an action; `choose` matches every proposal in its ballot. */
function matchesAction(intent: CellIntent, move: GameAction): boolean {
  if (intent.type === 'choose') return move.type === 'propose' && move.ballot === intent.ballot;
  if (intent.type === 'ask') return move.type === 'ask' && move.ballot === intent.ballot;
  if (intent.type !== 'promise' && intent.type !== 'vote') return false;
  return (
    move.type === intent.type && move.ballot === intent.ballot && move.member === intent.member
  );
}

function createHat(state: GameState, ballot: number): HatView {
  const proposed = listProposedValues(state, ballot);
  if (proposed.length > 0) return { state: 'proposed', value: proposed.at(-1)! };
  if (canPropose(state, ballot)) return { state: 'choosing', value: null };
  return { state: isBallotStarted(state, ballot) ? 'asked' : 'idle', value: null };
}

/** Whether the leader of a ballot may propose at least one value now. */
export function canPropose(state: GameState, ballot: number): boolean {
  return range(state.config.board.values).some((value) =>
    rules.isLegal(state, { type: 'propose', ballot, value }),
  );
}

function getCellIntent(state: GameState, member: number, ballot: number): CellIntent {
  const { broken } = state.config.board;
  const proposed = listProposedValues(state, ballot);
  const isLeader = getLeader(state, ballot) === member;
  const voted = listVotedValues(state, member, ballot);
  const unvotedValue = proposed.find((value) => !voted.includes(value));
  if (
    isLeader &&
    broken === 'equivocate' &&
    canPropose(state, ballot) &&
    unvotedValue === undefined
  ) {
    return { type: 'choose', ballot };
  }
  if (proposed.length > 0) {
    return { type: 'vote', ballot, member, value: unvotedValue ?? proposed[0]! };
  }
  if (!isLeader) return { type: 'promise', ballot, member };
  if (broken === 'skip-phase-1') return { type: 'choose', ballot };
  if (!isBallotStarted(state, ballot)) return { type: 'ask', ballot };
  const own: GameAction = { type: 'promise', ballot, member };
  return rules.isLegal(state, own) ? own : { type: 'choose', ballot };
}

function describeCell(
  state: GameState,
  member: number,
  ballot: number,
  votes: readonly number[],
  legal: boolean,
  intent: CellIntent,
): string {
  const place = `${memberName(member)}, ballot ${ballot}`;
  const isClosed = ballot < state.spec.maxBal[member]!;
  const content =
    votes.length > 0
      ? `voted ${votes.map(valueName).join(' and ')}`
      : isClosed
        ? 'will never vote here'
        : 'empty';
  const actionText =
    intent.type === 'choose'
      ? 'choose a colour to propose'
      : intent.type === 'ask'
        ? 'ask for promises'
        : intent.type === 'vote'
          ? `vote ${valueName(intent.value)}`
          : 'promise';
  return `${place}: ${content}. Press to ${actionText}${legal ? '' : ', which is refused'}.`;
}

function createColumn(state: GameState, ballot: number): ColumnView {
  const { board } = state.config;
  const quorums = findChoosingQuorums(state.spec, ballot);
  const chosen = listChosen(state.spec).filter((c) => c.ballot === ballot);
  const proposed = listProposedValues(state, ballot);
  const safe = range(board.values).map(
    (value) => findConflictingChoice(state.spec, ballot, value) === null,
  );
  // Safe values are marked only if some value is unsafe.
  const hasUnsafeValue = safe.includes(false);
  const chips = range(board.values).map((value): ChipView => {
    const won = chosen.find((c) => c.value === value);
    const quorum = won?.quorum ?? quorums[value] ?? 0;
    const live = proposed.includes(value) && quorum !== 0;
    const status = won ? 'locked' : quorum === 0 ? 'dead' : live ? 'live' : 'open';
    return { value, state: status, isSafe: hasUnsafeValue && safe[value]!, quorum };
  });
  return {
    ballot,
    leader: memberName(getLeader(state, ballot)),
    chips,
    maxVotes: countMaxVotes(state, ballot),
    ...describeColumn(chips, proposed),
  };
}

function describeColumn(
  chips: readonly ChipView[],
  proposed: readonly number[],
): { statusText: string; isEmphasized: boolean } {
  const name = (chip: ChipView) => VALUE_LETTERS[chip.value] ?? String(chip.value);
  const locked = chips.filter((c) => c.state === 'locked');
  if (locked.length > 0)
    return { statusText: `${locked.map(name).join(', ')} won`, isEmphasized: true };
  const choosable = chips.filter((c) => c.state !== 'dead');
  if (choosable.length === 0) return { statusText: 'dead', isEmphasized: false };
  if (proposed.length > 0)
    return { statusText: `${choosable.map(name).join(', ')} is live`, isEmphasized: true };
  const safe = chips.filter((c) => c.isSafe);
  return safe.length === 1
    ? { statusText: `${name(safe[0]!)} is safe`, isEmphasized: true }
    : { statusText: 'open', isEmphasized: false };
}

function countMaxVotes(state: GameState, ballot: number): number {
  const { board } = state.config;
  const proposed = listProposedValues(state, ballot);
  const undecidedCount = range(board.acceptors).filter(
    (m) => listVotedValues(state, m, ballot).length === 0 && state.spec.maxBal[m]! <= ballot,
  ).length;
  const counts = range(board.values).map((value) =>
    proposed.length > 0 && !proposed.includes(value)
      ? 0
      : undecidedCount +
        range(board.acceptors).filter((m) => listVotedValues(state, m, ballot).includes(value))
          .length,
  );
  return Math.max(...counts);
}
