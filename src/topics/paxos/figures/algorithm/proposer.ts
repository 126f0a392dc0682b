import {
  countPromises,
  getLeader,
  getLearnedValue,
  getPromiseSenders,
  getReplySenders,
  isBallotStarted,
  listCountedQuorums,
  listProposedValues,
  listReceivedPromises,
  listReports,
  type Promise1b,
} from '../../engine/game/messages.ts';
import { nameBallot, nameMember, nameValue } from '../../engine/game/names.ts';
import type { GameEvent, GameState } from '../../engine/game/types.ts';
import { getMinQuorumSize, listMembers } from '../../engine/spec/model-config.ts';
import { listForcingPromises } from '../../engine/spec/rules.ts';
import { NONE } from '../../engine/spec/types.ts';
import type { Notes } from './lines.ts';

const formatSet = (state: GameState, members: number): string =>
  listMembers(members)
    .map((member) => nameMember(state, member))
    .join(', ');

/** Formats the replies of a phase: “R0, R2: 2 of 3”, or only their senders if they suffice. */
function formatTally(state: GameState, senders: number, count: number, needed: number): string {
  if (senders === 0) return `0 of ${needed}`;
  return count > needed
    ? formatSet(state, senders)
    : `${formatSet(state, senders)}: ${count} of ${needed}`;
}

function describePromises(state: GameState, ballot: number): string {
  const needed = getMinQuorumSize(state.config.board.quorums1);
  return formatTally(state, getPromiseSenders(state, ballot), countPromises(state, ballot), needed);
}

function describeReplies(state: GameState, ballot: number, value: number): string {
  if (getLearnedValue(state, ballot) === value) return `${nameValue(state, value)} is chosen`;
  const senders = getReplySenders(state, ballot, value);
  const needed = getMinQuorumSize(state.config.board.quorums2);
  return formatTally(state, senders, listMembers(senders).length, needed);
}

/** Notes how far a ballot's proposer has got, also while an acceptor runs. */
export function describeProposer(notes: Notes, state: GameState, ballot: number): void {
  notes.note(
    'proposer',
    `${nameMember(state, getLeader(state, ballot))}, b = ${nameBallot(state, ballot)}`,
  );
  if (!notes.isStruck('wait')) notes.note('wait', describePromises(state, ballot));
  const values = listProposedValues(state, ballot);
  if (values.length !== 1) return;
  notes.note('accept', `v = ${nameValue(state, values[0]!)}`);
  notes.note('learn', describeReplies(state, ballot, values[0]!));
}

export function readAsk(notes: Notes, before: GameState, { ballot }: GameEvent): void {
  if (isBallotStarted(before, ballot)) {
    notes.run('prepare', 'again, where it was dropped');
    return;
  }
  const earlier = before.spec.messages.findLast(
    (each) => each.type === '1a' && getLeader(before, each.ballot) === getLeader(before, ballot),
  );
  if (earlier) notes.run('retry', `after ballot ${nameBallot(before, earlier.ballot)}`);
  notes.run('new-ballot');
  notes.run('prepare');
}

/** Reads the arrival of an acceptor's promise. */
export function readPromise(notes: Notes, after: GameState, event: GameEvent): void {
  const { ballot, member } = event;
  if (notes.isStruck('wait')) return;
  notes.run('wait');
  const again = event.kind === 'ignore' ? nameMember(after, member) : null;
  notes.runOrMiss(
    'once',
    again && `ignores ${again}’s duplicate`,
    again && `it would have ignored ${again}`,
  );
  const later = after.spec.messages.findLast(
    (each) =>
      each.type === '1a' &&
      each.ballot > ballot &&
      getLeader(after, each.ballot) === getLeader(after, ballot),
  );
  notes.runOrMiss(
    'only-b',
    later ? `not for ballot ${nameBallot(after, later.ballot)}` : null,
    null,
  );
}

/** Reads the arrival of an `accepted` reply. */
export function readAccepted(notes: Notes, after: GameState, { ballot, value }: GameEvent): void {
  notes.run('learn', describeReplies(after, ballot, value));
  notes.run('learn-once');
}

const describeReport = (
  state: GameState,
  { acceptor, votedBallot, votedValue }: Promise1b,
): string =>
  `${nameMember(state, acceptor)}: (${nameBallot(state, votedBallot)}, ${nameValue(state, votedValue)})`;

/** Lists the reports of the highest ballot. */
const listHighest = (reports: readonly Promise1b[]): readonly Promise1b[] =>
  listForcingPromises({ broken: null }, reports);

/**
 * Finds the promises that a proposal relies on: all that have arrived, or else a quorum of them
 * that allows the value. Returns their senders and the values that they report.
 */
function findBasis(state: GameState, ballot: number, value: number) {
  const bases = [getPromiseSenders(state, ballot), ...listCountedQuorums(state, ballot)].map(
    (senders) => ({
      senders,
      reports: listReports(state, ballot).filter(({ acceptor }) => (senders >>> acceptor) & 1),
    }),
  );
  const allows = (reports: readonly Promise1b[]): boolean =>
    reports.length === 0 || reports.some(({ votedValue }) => votedValue === value);
  return (
    bases.find(({ reports }) => allows(listHighest(reports))) ??
    bases.find(({ reports }) => allows(listForcingPromises(state.config.board, reports))) ??
    bases[0]!
  );
}

function readQuorum(notes: Notes, state: GameState, ballot: number, senders: number): void {
  const hasQuorum = listCountedQuorums(state, ballot).length > 0;
  const tally = describePromises(state, ballot);
  if (notes.isStruck('wait')) {
    if (!hasQuorum) notes.note('wait', `${tally}: it would have waited`);
    return;
  }
  if (!hasQuorum) {
    notes.note('wait', `${tally}, but forced`);
    return;
  }
  notes.run('wait', formatSet(state, senders));
  const isQuorum = (members: number): boolean =>
    state.config.board.quorums1.some((quorum) => (quorum & ~members) === 0);
  const current = listReceivedPromises(state, ballot)
    .filter((promise) => promise.ballot === ballot)
    .reduce((set, { acceptor }) => set | (1 << acceptor), 0);
  const needsLate = (senders & ~current) !== 0 && !isQuorum(senders & current);
  notes.runOrMiss(
    'only-b',
    null,
    needsLate ? `it would have ignored ${formatSet(state, senders & ~current)}` : null,
  );
  notes.runOrMiss('once', null, isQuorum(senders) ? null : 'it would have waited');
}

function readValue(
  notes: Notes,
  state: GameState,
  reports: readonly Promise1b[],
  value: number,
): void {
  const highest = listHighest(reports);
  const adopted = [...highest, ...reports].find(({ votedValue }) => votedValue === value);
  const isSafe = highest.length === 0 || highest.some((report) => report === adopted);
  const missed = isSafe ? null : `it would have taken ${nameValue(state, highest[0]!.votedValue)}`;
  const keepsOwn = !adopted || notes.isStruck('adopt');
  notes.run('own-value', keepsOwn ? nameValue(state, value) : null);
  if (notes.isStruck('adopt')) notes.note('adopt', missed);
  else if (reports.length === 0) notes.run('adopt', 'none did');
  else if (!adopted) notes.note('adopt', `${describeReport(state, highest[0]!)}, but forced`);
  else {
    notes.run('adopt', describeReport(state, adopted));
    if (notes.isStruck('highest')) notes.note('highest', missed);
    else if (!isSafe) notes.note('highest', `${describeReport(state, highest[0]!)}, but forced`);
    else if (reports.length > 1)
      notes.run('highest', `ballot ${nameBallot(state, adopted.votedBallot)}`);
  }
}

export function readProposal(notes: Notes, before: GameState, { ballot, value }: GameEvent): void {
  const { senders, reports } = findBasis(before, ballot, value);
  readQuorum(notes, before, ballot, senders);
  readValue(notes, before, reports, value);
  notes.run('accept', `v = ${nameValue(before, value)}`);
  const other = listProposedValues(before, ballot).find((each) => each !== value) ?? NONE;
  if (other === NONE) notes.pass('one-value');
  else {
    const outcome = notes.isStruck('one-value') ? ': it would have stopped' : ', but forced';
    notes.note('one-value', `${nameValue(before, other)} was sent${outcome}`);
  }
}
