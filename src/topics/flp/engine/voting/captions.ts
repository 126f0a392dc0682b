import { formatList } from '#core/format.ts';
import type { Bit } from '../protocol.ts';
import { getQuorum, parseVote, type VotingName } from '../protocols/voting.ts';
import type { ProtocolText } from '../run/protocol-text.ts';
import { formatProcess } from '../run/rules.ts';
import type { FlpState, RunEvent } from '../run/types.ts';
import {
  canStartRound,
  findDueVote,
  getData,
  hasCounted,
  hasRounds,
  listCounted,
  listInFlight,
  listLive,
} from './round.ts';
import { describeTally, findTippingVote, findWinner, forecastVotes, isTie } from './tally.ts';

type StepEvent = Extract<RunEvent, { kind: 'step' }>;

/** The customer for whom each value stands. */
export const CUSTOMERS = ['Zoe', 'Owen'] as const;

/** Each protocol's rule: what a process counts, and what it does then. */
export const VOTING_RULES: Readonly<Record<VotingName, readonly [count: string, ...string[]]>> = {
  'count-four': ['Wait for all four votes.', 'Decide their majority, or 0 in a tie.'],
  'count-three': ['Count three votes.', 'Decide their majority.'],
  'one-third': [
    'Count three votes.',
    'Vote for their majority next.',
    'Decide if all three are equal.',
  ],
};

const createText = (title: string): ProtocolText => ({
  title,
  describeState: ({ output }) => (output === null ? 'counting' : `decided ${output}`),
  describeStep: ({ message }) => (message === null ? 'sends its vote' : 'counts a vote'),
  describeNext: ({ message }) => (message === null ? 'sends its vote' : 'counts the vote'),
  formatMessage: (message) => `vote ${parseVote(message).value}`,
  getRound: (message) => parseVote(message).round,
});

export const VOTING_TEXTS: Readonly<Record<VotingName, ProtocolText>> = {
  'count-four': createText('Wait for all four votes'),
  'count-three': createText('Decide on three votes'),
  'one-third': createText('One-third rule'),
};

const formatProcesses = (processes: readonly number[]): string =>
  formatList(processes.map(formatProcess));

const listDeciders = ({ localStates }: FlpState, value: Bit): readonly number[] =>
  localStates.flatMap(({ output }, p) => (output === value ? p : []));

/** Lists the values that some process has decided. */
export const listDecisions = (state: FlpState): readonly Bit[] =>
  ([0, 1] as const).filter((value) => listDeciders(state, value).length > 0);

export function getVotingCaption(state: FlpState, events: readonly RunEvent[]): string {
  const round = state.round!;
  const text = describeEvents(state, events);
  const due = findDueVote(state);
  if (due)
    return `${text} It is ${due.to === round.arrived.at(-1)?.to ? 'still ' : ''}p${due.to}’s turn.`;
  const tipping = state.config.isTieGame && findTippingVote(state);
  return tipping && tipping !== round.arrived.at(-1) ? `The tie is already lost. ${text}` : text;
}

function describeEvents(state: FlpState, events: readonly RunEvent[]): string {
  const [first] = events;
  if (first?.kind === 'stop') return describeCrash(state, first.p);
  if (first?.kind !== 'step') return describeStart(state);
  const steps = events.filter((event) => event.kind === 'step');
  return steps.length === 1 ? describeDelivery(state, first) : describeDeliveries(state, steps);
}

function describeCrash(state: FlpState, p: number): string {
  const { number, votes } = state.round!;
  if (!state.config.isTieGame || !isTie(votes))
    return `p${p} crashes, and the others are not notified.`;
  const missedRound = number + (hasCounted(state, p) ? 2 : 1);
  return `p${p} crashes. From round ${missedRound} on, only three processes vote, so they cannot tie.`;
}

function describeStart(state: FlpState): string {
  const { number, votes } = state.round!;
  const { hasCustomers, isTieGame } = state.config;
  if (number === 0)
    return hasCustomers
      ? `${CUSTOMERS[0]}’s request has reached p0 and p1 first, and ${CUSTOMERS[1]}’s has reached p2 and p3.`
      : `The inputs are ${formatList(votes.map(String))}.`;
  if (number === 1)
    return isTieGame
      ? 'You are the network. Press a vote to deliver it, and try to make round 2 another tie.'
      : `Each ${votes.includes(null) ? 'live ' : ''}process sends its vote to the other three.`;
  if (isTie(votes)) return `Round ${number} starts with another tie. No process has decided.`;
  return `Round ${number} starts with the votes ${votes.filter((vote) => vote !== null).join(', ')}.`;
}

/** Returns a sentence on the next round, once every vote of a round without a crash has arrived. */
function describeRoundEnd(state: FlpState): string {
  if (!canStartRound(state) || state.stopped.includes(true)) return '';
  const next = forecastVotes(state);
  return isTie(next)
    ? ' Tied again, with no decision.'
    : ` Round ${state.round!.number + 1} will start with ${describeTally(next)}.`;
}

function describeDelivery(state: FlpState, { p, from, before, after }: StepEvent): string {
  const round = state.round!;
  if (before === after) return `p${p} ignores p${from}’s late vote.${describeRoundEnd(state)}`;
  const counted = listCounted(state, p);
  const next = forecastVotes(state);
  if (state.config.isTieGame && findTippingVote(state) === round.arrived.at(-1)) {
    const winner = findWinner(next);
    return `The tie is lost: p${p} counts two ${winner}s, which makes it the third process to vote ${winner} next.`;
  }
  const count = `p${p} counts ${counted.join(', ')}`;
  if (!hasCounted(state, p)) {
    const waiting = listLive(state).filter((each) => !hasCounted(state, each));
    if (listInFlight(state).length === 0) return describeWait(state, waiting);
    const isOneShort = getQuorum(state.config.protocol.name) - counted.length === 1;
    if (hasRounds(state) && next[p] !== null)
      return `${count}. Whichever vote arrives third, the majority is ${next[p]}.`;
    return `${count}, and waits for ${isOneShort ? 'one more vote' : 'two more votes'}.`;
  }
  if (before.output !== after.output) return `${count}, so it decides ${after.output}.`;
  return `${count}, so it votes ${getData(state, p).vote} in round ${round.number + 1}.`;
}

function describeDeliveries(state: FlpState, steps: readonly StepEvent[]): string {
  const live = listLive(state);
  const next = forecastVotes(state);
  if (steps.every(({ before, after }) => before === after))
    return `The late votes arrive, and are ignored.${describeRoundEnd(state)}`;
  const waiting = live.filter((p) => !hasCounted(state, p));
  if (waiting.length > 0) return describeWait(state, waiting);
  if (listDecisions(state).length > 0) {
    const isNew = steps.some(({ before, after }) => before.output !== after.output);
    return isNew
      ? describeDecisions(state)
      : 'The remaining votes arrive. No further process decides.';
  }
  const votes = live.map((p) => next[p]).join(', ');
  return `No process counts three equal votes, so none decides. Their next votes are ${votes}.`;
}

function describeWait(state: FlpState, waiting: readonly number[]): string {
  const listSenders = (p: number) =>
    listInFlight(state).flatMap(({ from, to }) => (to === p ? from : []));
  if (listInFlight(state).length === 0)
    return `${formatProcesses(waiting)} wait forever, because p${state.stopped.indexOf(true)} has crashed without voting.`;
  const slow = listLive(state).find((p) =>
    listLive(state).every((q) => q === p || listSenders(q).join() === `${p}`),
  );
  return slow === undefined
    ? 'Some processes still wait for votes.'
    : `The messages from and to p${slow} are slow. The others have three votes each, and wait for the fourth.`;
}

function describeDecisions(state: FlpState): string {
  const values = listDecisions(state);
  const clauses = values.map((value) => {
    const deciders = listDeciders(state, value);
    if (deciders.length === state.localStates.length) return `All four decide ${value}`;
    return `${formatProcesses(deciders)} ${deciders.length === 1 ? 'decides' : 'decide'} ${value}`;
  });
  const sale =
    values.length > 1 ? 'The seat is sold twice.' : `${CUSTOMERS[values[0]!]} gets the seat.`;
  return `${clauses.join(', but ')}.${state.config.hasCustomers ? ` ${sale}` : ''}`;
}
