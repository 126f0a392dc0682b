import { range } from 'd3-array';
import { capitalize } from '#core/format.ts';
import {
  findHighestReport,
  getLeader,
  listProposedValues,
  listReports,
} from '../engine/game/messages.ts';
import { formatMembers, spellNumber } from '../engine/game/names.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { getMajorityValue, type PollState } from '../engine/majority-vote/poll.ts';
import { isRuleOff } from '../engine/spec/broken-rules.ts';
import { listChosen } from '../engine/spec/chosen.ts';
import { listPromises, listProposals } from '../engine/spec/messages.ts';
import { listMembers } from '../engine/spec/model-config.ts';
import { formatQuorum, joinNames, memberName, valueName } from '../engine/spec/names.ts';
import { NONE, type SpecState } from '../engine/spec/types.ts';
import { getProspect, mayBeProposed, type Prospect } from './prospects.ts';

/** Sentences on why an attempt has failed. Each function returns `null` unless its sentence is true. */

const [GREEN, BLUE] = [0, 1];

/** `abandoned`: the ballot's proposer has stopped before its proposal, and never resumes. */
type Fate = Prospect | 'abandoned';

const formatBallots = (ballots: readonly number[]): string =>
  `${ballots.length === 1 ? 'ballot' : 'ballots'} ${joinNames(ballots.map(String))}`;

const listFates = (spec: SpecState, value: number, abandoned: readonly number[]): readonly Fate[] =>
  range(spec.board.ballots).map((ballot) =>
    abandoned.includes(ballot) ? 'abandoned' : getProspect(spec, ballot, value),
  );

/** Says what has become of each ballot that is not open. `rival` names the value that they have. */
function describeFates(fates: readonly Fate[], rival: string): string {
  const clauses: Readonly<Record<Exclude<Fate, 'open'>, (ballots: string) => string>> = {
    taken: (ballots) => `${ballots} proposed ${rival}`,
    abandoned: (ballots) => `${ballots} ended without a proposal`,
    blocked: (ballots) => `too many acceptors have left ${ballots} for a higher one`,
    forced: (ballots) => `${ballots} must adopt ${rival} from a promise`,
  };
  const parts = Object.entries(clauses).flatMap(([fate, toClause]) => {
    const ballots = range(fates.length).filter((ballot) => fates[ballot] === fate);
    return ballots.length > 0 ? toClause(formatBallots(ballots)) : [];
  });
  return parts.length > 1 ? `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}` : parts[0]!;
}

function explainMissingValue(
  spec: SpecState,
  value: number,
  abandoned: readonly number[] = [],
): string | null {
  const fates = listFates(spec, value, abandoned);
  if (fates.includes('open')) return null;
  const rival = spec.board.values === 2 ? valueName(1 - value) : 'another value';
  return `${capitalize(valueName(value))} has no ballot left: ${describeFates(fates, rival)}.`;
}

function explainSingleBallot(spec: SpecState, abandoned: readonly number[]): string | null {
  const [fates, others] = [listFates(spec, GREEN, abandoned), listFates(spec, BLUE, abandoned)];
  const isDead = (fate: Fate | undefined): boolean => fate === 'blocked' || fate === 'abandoned';
  const live = range(fates.length).filter((at) => !isDead(fates[at]) && !isDead(others[at]));
  if (live.length !== 1 || isRuleOff(spec.board, 'equivocate')) return null;
  const dead = fates.map((fate, at) =>
    at === live[0] ? 'open' : isDead(fate) ? fate : others[at]!,
  );
  return `Two values need two ballots, but only ballot ${live[0]} is left: ${describeFates(dead, '')}.`;
}

/** The usual attempt: a value is chosen first, and phase 1 then passes it on. */
function explainAdoption(spec: SpecState): string | null {
  const { board, messages } = spec;
  const [chosen] = listChosen(spec);
  const adopts = !(['skip-phase-1', 'ignore-votes', 'amnesia'] as const).some((rule) =>
    isRuleOff(board, rule),
  );
  if (!chosen || !adopts || chosen.ballot === board.ballots - 1) return null;
  const { ballot, value, quorum } = chosen;
  const higher = range(ballot + 1, board.ballots);
  const isReported = higher
    .flatMap((each) => listPromises(messages, each))
    .every((each) => !listMembers(quorum).includes(each.acceptor) || each.votedValue === value);
  const hasRival = range(board.ballots).some((each) => mayBeProposed(spec, each, 1 - value));
  if (!isReported || (hasRival && board.broken !== null)) return null;
  const name = valueName(value);
  return `${formatQuorum(quorum)} accepted ${name} before they promised a higher ballot. Any two promises include one of theirs, so every later proposer must adopt ${name}.`;
}

/** The usual attempt with `amnesia`: the last ballot has heard of the value. */
function explainLateCrash(spec: SpecState): string | null {
  const { board, messages } = spec;
  const last = board.ballots - 1;
  const reports = listPromises(messages, last).filter(({ votedBallot }) => votedBallot !== NONE);
  if (!isRuleOff(board, 'amnesia') || reports.length === 0) return null;
  const value = reports[0]!.votedValue;
  if (explainMissingValue(spec, 1 - value) === null) return null;
  const senders = formatMembers(reports.map(({ acceptor }) => acceptor));
  return `${senders} still stored ${valueName(value)} when the last ballot asked, and a later crash does not take a report back. ${capitalize(valueName(1 - value))} has no ballot left.`;
}

/** Explains why a board with two values will never choose both. */
export function explainAgreement(
  spec: SpecState,
  abandoned: readonly number[] = [],
): string | null {
  return (
    explainAdoption(spec) ??
    explainLateCrash(spec) ??
    explainSingleBallot(spec, abandoned) ??
    explainMissingValue(spec, BLUE, abandoned) ??
    explainMissingValue(spec, GREEN, abandoned)
  );
}

/** Explains a run from the position in which only R0 stores green, and R2 has started ballot 2. */
export function explainLostGreen(states: readonly GameState[]): string | null {
  const proposal = states.find((state) => listProposedValues(state, 2).includes(BLUE));
  const isGreenReported = (state: GameState): boolean =>
    listReports(state, 2).some(({ votedValue }) => votedValue === GREEN);
  const last = states.at(-1)!;
  if (proposal && isGreenReported(proposal))
    return 'R2 proposed blue, although R0’s report also allowed green. A ballot has only one value, and this is the last ballot.';
  if (last.spec.maxVal[0] === BLUE && !isGreenReported(last) && !proposal)
    return 'R0 was the only acceptor that stored green, and it has replaced it with blue. No promise can report green now, so R2 must adopt blue.';
  return proposal
    ? 'No promise on R2’s mat reported green, so R2 had to adopt blue in the last ballot. Only R0 had accepted green.'
    : null;
}

/** Explains why green will never be chosen on a board with all rules on. */
export function explainOtherValue({ spec }: GameState): string | null {
  const chosen = listChosen(spec).find(({ value }) => value !== GREEN);
  if (!chosen) return explainMissingValue(spec, GREEN);
  return `${formatQuorum(chosen.quorum)} accepted ${valueName(chosen.value)} in ballot ${chosen.ballot}, so it is chosen instead of green. A chosen value never changes.`;
}

/** Says how a level's new rule stops a proposal of the player's win. */
export function explainStoppedAttack(state: GameState, action: GameAction): string | null {
  const report = action.type === 'propose' ? findHighestReport(state, action.ballot) : null;
  if (action.type !== 'propose' || !report) return null;
  const isContested = listReports(state, action.ballot).some(
    ({ votedValue }) => votedValue !== report.votedValue,
  );
  const proposer = memberName(getLeader(state, action.ballot));
  return `The new rule stops your attack: proposer ${proposer} may not propose ${valueName(action.value)}, because acceptor ${memberName(report.acceptor)} has reported ${valueName(report.votedValue)}${isContested ? ' from the highest ballot' : ''}.`;
}

export function explainMajority(state: PollState): string | null {
  const value = getMajorityValue(state);
  if (value === NONE) return null;
  const voters = range(state.members).filter((member) => state.votes[member] === value);
  return `${joinNames(voters.map(memberName))} are a majority for ${valueName(value)}, so it is chosen. In a split vote, no value has more than two acceptors.`;
}

/** Explains why a duel cannot get `needed` proposals blocked. */
export function explainEndedDuel(state: GameState, needed: number): string | null {
  const { spec } = state;
  const [chosen] = listChosen(spec);
  if (chosen)
    return `${formatQuorum(chosen.quorum)} accepted ${valueName(chosen.value)} before the prepare of a higher ballot reached them, so it is chosen and the duel is over.`;
  const { ballots, values } = spec.board;
  const usable = range(ballots - 1).filter(
    (ballot) =>
      listProposals(spec.messages, ballot).length > 0 ||
      range(values).some((value) => mayBeProposed(spec, ballot, value)),
  );
  return usable.length < needed
    ? `Only a ballot with a proposal counts as blocked. Of ballots 0 to ${ballots - 2}, ${spellNumber(ballots - 1 - usable.length)} were overtaken before they had two promises, which leaves too few.`
    : null;
}
