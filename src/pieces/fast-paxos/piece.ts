import { cross, range } from 'd3-array';
import { type ActionOf, nonNegativeInteger } from '../../lab/action.ts';
import { createEngineTables } from '../../lab/engine-tables.ts';
import {
  capitalize,
  formatMembers,
  memberName,
  spellNumber,
  valueName,
} from '../../topics/paxos/engine/game/names.ts';
import { createLabelledCourse, definePiece } from '../piece.ts';

/** Marker for an absent vote or proposal. */
export const NONE = -1;
/** The fast ballot, in which clients propose. The others are classic: their leaders propose. */
const FAST = 0;

/** Numbers of members, values and ballots, and the quorum sizes. */
export interface FastConfig {
  readonly members: number;
  readonly values: number;
  readonly ballots: number;
  /** Votes that choose a value in the fast ballot. */
  readonly fastQuorum: number;
  /** Promises that a leader needs, and votes that choose a value in a classic ballot. */
  readonly quorum: number;
}
export interface FastState {
  readonly config: FastConfig;
  /** By value: whether a client has proposed it. */
  readonly sent: readonly boolean[];
  /** By ballot: whether its leader has invited votes for any value, or asked for promises. */
  readonly asked: readonly boolean[];
  /** By ballot: the value that its leader has proposed, or `NONE`. */
  readonly proposed: readonly number[];
  readonly members: readonly FastMember[];
}
interface FastMember {
  /** Highest ballot in which the member has promised or voted. */
  readonly promised: number;
  /** By ballot: whether its promise has reached the leader. */
  readonly promises: readonly boolean[];
  /** By ballot: the value voted for, or `NONE`. */
  readonly votes: readonly number[];
}
type Kind = 'ask' | 'client' | 'promise' | 'quorum' | 'propose' | 'vote' | 'collided' | 'chosen';

const { row, engine } = createEngineTables<
  FastConfig,
  FastState,
  { kind: Kind; caption: string }
>();
const step = (state: FastState, kind: Kind, caption: string) => ({
  state,
  events: [{ kind, caption }],
});
const withMember = (state: FastState, member: number, change: Partial<FastMember>): FastState => ({
  ...state,
  members: state.members.with(member, { ...state.members[member]!, ...change }),
});
const getLeaderName = ({ config }: FastState, ballot: number) =>
  memberName(ballot % config.members);
const getQuorumSize = ({ config }: FastState, ballot: number) =>
  ballot === FAST ? config.fastQuorum : config.quorum;
const listVoters = ({ config, members }: FastState, ballot: number, value: number) =>
  range(config.members).filter((member) => members[member]!.votes[ballot] === value);

/** Lists the pairs of a ballot and a value that is chosen in it. */
export const listChosen = (state: FastState) =>
  cross(range(state.config.ballots), range(state.config.values)).filter(
    ([ballot, value]) => listVoters(state, ballot, value).length >= getQuorumSize(state, ballot),
  );

/** Whether no value can be chosen in the fast ballot any more, whatever the others vote for. */
function hasCollided(state: FastState): boolean {
  const counts = range(state.config.values).map((value) => listVoters(state, FAST, value).length);
  return Math.max(...counts) + listVoters(state, FAST, NONE).length < state.config.fastQuorum;
}

/**
 * Computes the values that a leader may propose (Lamport, “Fast Paxos”, 2006, section 3.2): of the
 * latest ballot reported, the only value with votes, else one that a quorum may have chosen, else
 * any value that a client has proposed.
 */
function pickValues(state: FastState, ballot: number) {
  const { config, members, sent } = state;
  const responders = range(config.members).filter((member) => members[member]!.promises[ballot]);
  const nonResponders = range(config.members).filter((member) => !responders.includes(member));
  const latest = range(ballot).findLastIndex((before) =>
    responders.some((member) => members[member]!.votes[before] !== NONE),
  );
  const needed = getQuorumSize(state, latest);
  const listReporters = (value: number) =>
    responders.filter((member) => members[member]!.votes[latest] === value);
  const reported = range(config.values).filter((value) => listReporters(value).length > 0);
  const possible = reported.filter(
    (value) =>
      reported.length === 1 || listReporters(value).length + nonResponders.length >= needed,
  );
  const values = possible.length > 0 ? possible : range(config.values).filter((each) => sent[each]);
  return { responders, nonResponders, latest, needed, listReporters, reported, possible, values };
}

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth'];

/** Explains the result of `pickValues`. */
function explainPick(state: FastState, ballot: number): string {
  const leader = getLeaderName(state, ballot);
  const { nonResponders, latest, needed, listReporters, reported, possible } = pickValues(
    state,
    ballot,
  );
  const [colour, rival] = possible.map(valueName);
  if (reported.length === 0) return `Nobody reports a vote, so ${leader} is free.`;
  if (!colour)
    return `No colour can have ${needed} votes in ballot ${latest} any more, so ${leader} is free.`;
  if (rival)
    return `${capitalize(colour)} and ${rival} may both have been chosen, and ${leader} cannot honour both.`;
  if (reported.length === 1) return `Only ${colour} is reported, so ${leader} has to copy it.`;
  const voters = listReporters(possible[0]!);
  const has = `${capitalize(colour)} has ${formatMembers(voters)}`;
  return voters.length >= needed
    ? `${has}: it has been chosen, so ${leader} has to propose it.`
    : `${has}, and ${formatMembers(nonResponders)}, not heard from, may be the ${ORDINALS[needed]}: it may have been chosen, so ${leader} has to propose it.`;
}

const describeNotAsked = (state: FastState, ballot: number) =>
  `${getLeaderName(state, ballot)} has not asked for ballot ${ballot}.`;
const describeNotSent = (value: number) => `No client has proposed ${valueName(value)}.`;

/** Describes how a proposal relates to earlier votes. */
function describeProposal(state: FastState, ballot: number, value: number): string {
  const colour = valueName(value);
  const { latest, possible } = pickValues(state, ballot);
  const rival = possible.find((each) => each !== value);
  if (rival !== undefined) return `It had to drop ${valueName(rival)}, which may have won as well.`;
  if (possible.length === 0) return 'It was free to choose.';
  return listChosen(state).some(([, winner]) => winner === value)
    ? `${capitalize(colour)} has in fact won in ballot ${latest}, and so it stays.`
    : `As it happens ${colour} has not won in ballot ${latest}, but ${getLeaderName(state, ballot)} cannot know that.`;
}

/** Describes the consequence of a vote. */
function describeOutcome(state: FastState, ballot: number, value: number): string {
  const colour = valueName(value);
  const voters = listVoters(state, ballot, value);
  const needed = getQuorumSize(state, ballot);
  if (ballot === FAST && hasCollided(state))
    return `The proposals have collided: no colour can reach ${spellNumber(needed)} votes in ballot 0 any more.`;
  if (voters.length > needed) return 'It was chosen before.';
  if (voters.length < needed)
    return `${capitalize(colour)} has ${voters.length} of the ${needed} it needs.`;
  const chosen = `${formatMembers(voters)} make ${spellNumber(needed)}: ${colour} is chosen`;
  const [before, winner] = listChosen(state)[0]!;
  if (ballot === FAST) return `${chosen}, and no leader had to pass it on.`;
  if (winner !== value)
    return `${chosen}, and ${valueName(winner)} was in ballot ${before}. There are two winners.`;
  if (before < ballot) return `${chosen} again, as it was in ballot ${before}.`;
  return `${chosen}.${hasCollided(state) ? ' The collision has cost a second ballot.' : ''}`;
}

const VALUE = { value: nonNegativeInteger };
const BALLOT = { ballot: nonNegativeInteger };
const MEMBER = { ...BALLOT, member: nonNegativeInteger };
const PROPOSAL = { ...BALLOT, ...VALUE };
const VOTE = { ...MEMBER, ...VALUE };

export const fastEngine = engine({
  init: (config) => ({
    config,
    sent: Array(config.values).fill(false),
    asked: Array(config.ballots).fill(false),
    proposed: Array(config.ballots).fill(NONE),
    members: Array(config.members).fill({
      promised: FAST,
      promises: Array(config.ballots).fill(false),
      votes: Array(config.ballots).fill(NONE),
    }),
  }),
  indexBounds: ({ config: c }) => ({ member: c.members, value: c.values, ballot: c.ballots }),
  actions: {
    open: {
      refusal: ({ asked }) => (asked[FAST] ? 'Ballot 0 is open to proposals already.' : null),
      label: () => 'R0 opens ballot 0 to any value',
      apply: (state) => {
        const caption =
          'R0 opens ballot 0 with “any value”: a client may send its proposal to the members directly. A member votes for the first that reaches it.';
        return step({ ...state, asked: state.asked.with(FAST, true) }, 'ask', caption);
      },
    },
    client: row(VALUE, {
      refusal: ({ sent }, { value }) =>
        sent[value] ? `A client has proposed ${valueName(value)} already.` : null,
      label: (_, { value }) => `A client proposes ${valueName(value)}`,
      apply(state, { value }) {
        const meaning = state.sent.includes(true)
          ? 'It knows nothing of the other proposal, and each member goes by which it sees first.'
          : 'No leader stands between, which saves one message delay.';
        const caption = `A client proposes ${valueName(value)}, straight to every member. ${meaning}`;
        return step({ ...state, sent: state.sent.with(value, true) }, 'client', caption);
      },
    }),
    ask: row(BALLOT, {
      refusal(state, { ballot }) {
        if (ballot === FAST)
          return 'Ballot 0 is the first, so nobody has to promise anything for it.';
        return state.asked[ballot]
          ? `${getLeaderName(state, ballot)} has asked for ballot ${ballot} before.`
          : null;
      },
      label: (state, { ballot }) => `${getLeaderName(state, ballot)} asks for ballot ${ballot}`,
      apply(state, { ballot }) {
        const caption = `${getLeaderName(state, ballot)} asks everyone to promise ballot ${ballot}, a classic one. Each promise closes ballot 0 and reports the member's vote there.`;
        return step({ ...state, asked: state.asked.with(ballot, true) }, 'ask', caption);
      },
    }),
    promise: row(MEMBER, {
      refusal(state, { ballot, member }) {
        const { promised } = state.members[member]!;
        if (promised >= ballot)
          return `${memberName(member)} takes part in ballot ${promised} already.`;
        return state.asked[ballot] ? null : describeNotAsked(state, ballot);
      },
      label: (_, { ballot, member }) => `${memberName(member)} promises ballot ${ballot}`,
      apply(before, { ballot, member }) {
        const { votes, promises } = before.members[member]!;
        const change = { promised: ballot, promises: promises.with(ballot, true) };
        const state = withMember(before, member, change);
        const last = votes.findLastIndex((vote) => vote !== NONE);
        const vote =
          last < 0 ? 'that it has not voted' : `${valueName(votes[last]!)} in ballot ${last}`;
        const promise = `${memberName(member)} promises ballot ${ballot} and reports ${vote}.`;
        const { quorum } = state.config;
        const { length } = pickValues(state, ballot).responders;
        const isQuorum = length >= quorum;
        const outcome = isQuorum
          ? `That is a quorum. ${explainPick(state, ballot)}`
          : `${getLeaderName(state, ballot)} has heard ${length} of the ${quorum} it needs.`;
        return step(state, isQuorum ? 'quorum' : 'promise', `${promise} ${outcome}`);
      },
    }),
    propose: row(PROPOSAL, {
      refusal(state, { ballot, value }) {
        if (ballot === FAST) return 'In ballot 0 the clients propose, not the leader.';
        if (!state.asked[ballot]) return describeNotAsked(state, ballot);
        const [leader, colour] = [getLeaderName(state, ballot), valueName(value)];
        const proposed = state.proposed[ballot]!;
        const { quorum } = state.config;
        const pick = pickValues(state, ballot);
        if (pick.responders.length < quorum)
          return `${leader} has heard ${pick.responders.length} of the ${quorum} promises that a proposal needs. ${formatMembers(pick.nonResponders)} may have voted for what ${leader} does not know of.`;
        if (proposed !== NONE)
          return `${leader} has proposed ${valueName(proposed)} in ballot ${ballot}, and a classic ballot has one value.`;
        if (pick.values.includes(value)) return null;
        const [winner] = pick.possible;
        if (winner === undefined) return describeNotSent(value);
        if (pick.reported.length === 1) return explainPick(state, ballot);
        const voters = [...pick.listReporters(winner), ...pick.nonResponders].toSorted(
          (a, b) => a - b,
        );
        return `${capitalize(valueName(winner))} may have been chosen in ballot ${pick.latest}, by ${formatMembers(voters)}, so ${leader} may not propose ${colour}.`;
      },
      label: (state, { ballot, value }) =>
        `${getLeaderName(state, ballot)} proposes ${valueName(value)} in ballot ${ballot}`,
      apply(state, { ballot, value }) {
        const proposal = `${getLeaderName(state, ballot)} proposes ${valueName(value)} in ballot ${ballot}.`;
        const caption = `${proposal} ${describeProposal(state, ballot, value)}`;
        return step({ ...state, proposed: state.proposed.with(ballot, value) }, 'propose', caption);
      },
    }),
    vote: row(VOTE, {
      refusal(state, { ballot, member, value }) {
        const { promised, votes } = state.members[member]!;
        const [leader, name] = [getLeaderName(state, ballot), memberName(member)];
        if (ballot === FAST && !state.asked[FAST])
          return `${leader} has not opened ballot 0 to proposals.`;
        if (ballot === FAST && !state.sent[value]) return describeNotSent(value);
        if (ballot !== FAST && state.proposed[ballot] !== value)
          return `${leader} has not proposed ${valueName(value)} in ballot ${ballot}.`;
        if (votes[ballot] !== NONE)
          return `${name} has voted for ${valueName(votes[ballot]!)} in ballot ${ballot}, and has one vote there.`;
        return promised > ballot
          ? `${name} has promised ballot ${promised}, so ballot ${ballot} is closed to it.`
          : null;
      },
      label: (_, { ballot, member, value }) =>
        `${memberName(member)} votes for ${valueName(value)} in ballot ${ballot}`,
      apply(before, { ballot, member, value }) {
        const votes = before.members[member]!.votes.with(ballot, value);
        const state = withMember(before, member, { promised: ballot, votes });
        const isChosen = listVoters(state, ballot, value).length === getQuorumSize(state, ballot);
        const isLost = ballot === FAST && hasCollided(state);
        const kind = isChosen ? 'chosen' : isLost ? 'collided' : 'vote';
        const [name, colour] = [memberName(member), valueName(value)];
        const vote =
          ballot === FAST
            ? `${capitalize(colour)} is the first proposal to reach ${name}, which votes for it in ballot 0.`
            : `${name} votes for ${colour} in ballot ${ballot}.`;
        return step(state, kind, `${vote} ${describeOutcome(state, ballot, value)}`);
      },
    }),
  },
  events: {
    ask: { mark: ['ask', 'soft'] },
    client: { mark: ['client', 'ink'] },
    promise: { mark: ['promise', 'active'] },
    quorum: { mark: ['quorum', 'active'], stepSize: 'phase' },
    propose: { mark: ['propose', 'ink'] },
    vote: { mark: ['vote', 'accent'] },
    collided: { mark: ['collision', 'danger'], stepSize: 'phase' },
    chosen: { mark: ['chosen', 'fresh'], stepSize: 'phase' },
  },
  stepSizes: { move: 'Move', phase: 'Phase' },
  caption: ({ config }, [event]) =>
    event?.caption ??
    `${capitalize(spellNumber(config.members))} members are to agree on one colour. In ballot 0, which is fast, ${spellNumber(config.fastQuorum)} equal votes decide; later ballots are classic and need ${spellNumber(config.quorum)}.`,
  invariants: {
    'one value chosen'(state) {
      const winners = [...new Set(listChosen(state).map(([, value]) => valueName(value)))];
      return winners.length > 1 ? `Several values are chosen: ${winners.join(' and ')}.` : null;
    },
  },
});
export type FastAction = ActionOf<typeof fastEngine.actions>;

const [GREEN, BLUE] = [0, 1];
const FOUR = { members: 4, values: 3, ballots: 3, fastQuorum: 3, quorum: 3 };
const open = { type: 'open' } as const;
const client = (value: number) => ({ type: 'client', value }) as const;
const ask = { type: 'ask', ballot: 1 } as const;
const promises = (...members: readonly number[]) =>
  members.map((member) => ({ type: 'promise', ballot: 1, member }) as const);
const propose = (value: number) => ({ type: 'propose', ballot: 1, value }) as const;
const votes = (ballot: number, value: number, ...members: readonly number[]) =>
  members.map((member) => ({ type: 'vote', ballot, member, value }) as const);

export const fastPaxos = definePiece({
  id: 'fast-paxos',
  title: 'Fast Paxos: the colour that may have won',
  question: 'Two proposals arrive at once, and no leader stands between. Which one has to win?',
  topic: 'paxos',
  listedIn: 'paxos',
  choices: { Green: propose(GREEN), Blue: propose(BLUE) },
  lesson: 'One round less costs a fourth member.',
  articleTeaser:
    'Why a leader asks before it proposes, and why three members are enough if it does.',
  alternative: 'two-phase-commit',
  panelHeight: 76,
  engine: fastEngine,
  runs: {
    'fast-collision': {
      config: FOUR,
      ...createLabelledCourse<FastAction>({
        opened: [open],
        rivals: [client(GREEN), client(BLUE)],
        collided: [
          ...votes(0, GREEN, 0),
          ...votes(0, BLUE, 2),
          ...votes(0, GREEN, 1),
          ...votes(0, BLUE, 3),
        ],
        asked: [ask],
        heard: promises(1, 0, 2),
        proposed: [propose(GREEN)],
        decided: votes(1, GREEN, 1, 0, 2),
        agreed: votes(1, GREEN, 3),
      }),
      opening: {
        from: 'heard',
        prompt:
          'R1 has heard green from itself and R0, and blue from R2. R3 is silent. Which colour may R1 propose?',
        buttonLabel: 'Let R1 propose',
      },
      poster: 'proposed',
    },
    'fast-clean': {
      title: 'Three fast votes',
      summary:
        'Three of four members see the same proposal first: it is chosen in one step, for good.',
      config: FOUR,
      ...createLabelledCourse<FastAction>({
        opened: [open],
        'one-against': [
          client(GREEN),
          ...votes(0, GREEN, 0, 1),
          client(BLUE),
          ...votes(0, BLUE, 3),
        ],
        decided: votes(0, GREEN, 2),
        doubted: [ask],
        heard: promises(1, 3, 2),
        confirmed: [propose(GREEN), ...votes(1, GREEN, 1, 3, 2)],
      }),
      poster: 'decided',
    },
    'fast-small-quorum': {
      title: 'Fast with a bare majority',
      summary:
        'Three of five are enough for a classic ballot; for a fast one they let two colours win.',
      config: { ...FOUR, members: 5 },
      expectedViolations: ['one value chosen'],
      ...createLabelledCourse<FastAction>({
        'green-wins': [open, client(GREEN), ...votes(0, GREEN, 0, 1, 2)],
        heard: [client(BLUE), ...votes(0, BLUE, 3), ask, ...promises(0, 1, 3)],
        'two-winners': [propose(BLUE), ...votes(1, BLUE, 0, 1, 3)],
      }),
      poster: 'heard',
    },
  },
});
