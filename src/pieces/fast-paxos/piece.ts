import { cross, range } from 'd3-array';
import { type ActionOf, nonNegativeInteger } from '../../lab/action.ts';
import { createEngineTables } from '../../lab/engine-tables.ts';
import {
  inWords,
  memberName,
  membersNames,
  upperFirst,
  valueName,
} from '../../topics/paxos/engine/game/names.ts';
import { inParts, piece } from '../piece.ts';

/** Stands where there is no vote and no proposal. */
export const NONE = -1;
/** The fast ballot, in which clients propose. The others are classic: their leaders propose. */
const FAST = 0;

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
  /** By ballot: the value that its leader has proposed. */
  readonly proposed: readonly number[];
  readonly members: readonly FastMember[];
}
interface FastMember {
  /** The highest ballot that it has taken part in. */
  readonly promised: number;
  /** By ballot: whether its promise has reached the leader. */
  readonly promises: readonly boolean[];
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
const leaderOf = ({ config }: FastState, ballot: number) => memberName(ballot % config.members);
const quorumIn = ({ config }: FastState, ballot: number) =>
  ballot === FAST ? config.fastQuorum : config.quorum;
const votersFor = ({ config, members }: FastState, ballot: number, value: number) =>
  range(config.members).filter((member) => members[member]!.votes[ballot] === value);

/** Each ballot with a value that is chosen in it. */
export const chosenIn = (state: FastState) =>
  cross(range(state.config.ballots), range(state.config.values)).filter(
    ([ballot, value]) => votersFor(state, ballot, value).length >= quorumIn(state, ballot),
  );

/** Whether no value can be chosen in the fast ballot any more, whatever the others vote for. */
function hasCollided(state: FastState): boolean {
  const counts = range(state.config.values).map((value) => votersFor(state, FAST, value).length);
  return Math.max(...counts) + votersFor(state, FAST, NONE).length < state.config.fastQuorum;
}

/**
 * What a leader may propose after the promises that it has (Lamport, “Fast Paxos”, 2006, section
 * 3.2): of the latest ballot reported, the only value with votes, else one that a quorum may have
 * chosen, else any value that a client has proposed.
 */
function pickOf(state: FastState, ballot: number) {
  const { config, members, sent } = state;
  const heard = range(config.members).filter((member) => members[member]!.promises[ballot]);
  const unheard = range(config.members).filter((member) => !heard.includes(member));
  const latest = range(ballot).findLastIndex((before) =>
    heard.some((member) => members[member]!.votes[before] !== NONE),
  );
  const needed = quorumIn(state, latest);
  const votersOf = (value: number) =>
    heard.filter((member) => members[member]!.votes[latest] === value);
  const reported = range(config.values).filter((value) => votersOf(value).length > 0);
  const possible = reported.filter(
    (value) => reported.length === 1 || votersOf(value).length + unheard.length >= needed,
  );
  const values = possible.length > 0 ? possible : range(config.values).filter((each) => sent[each]);
  return { heard, unheard, latest, needed, votersOf, reported, possible, values };
}

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth'];

/** Why a leader may propose what it may. */
function reasonFor(state: FastState, ballot: number): string {
  const leader = leaderOf(state, ballot);
  const { unheard, latest, needed, votersOf, reported, possible } = pickOf(state, ballot);
  const [colour, rival] = possible.map(valueName);
  if (reported.length === 0) return `Nobody reports a vote, so ${leader} is free.`;
  if (!colour)
    return `No colour can have ${needed} votes in ballot ${latest} any more, so ${leader} is free.`;
  if (rival)
    return `${upperFirst(colour)} and ${rival} may both have been chosen, and ${leader} cannot honour both.`;
  if (reported.length === 1) return `Only ${colour} is reported, so ${leader} has to copy it.`;
  const voters = votersOf(possible[0]!);
  const has = `${upperFirst(colour)} has ${membersNames(voters)}`;
  return voters.length >= needed
    ? `${has}: it has been chosen, so ${leader} has to propose it.`
    : `${has}, and ${membersNames(unheard)}, not heard from, may be the ${ORDINALS[needed]}: it may have been chosen, so ${leader} has to propose it.`;
}

const notAsked = (state: FastState, ballot: number) =>
  `${leaderOf(state, ballot)} has not asked for ballot ${ballot}.`;
const notSent = (value: number) => `No client has proposed ${valueName(value)}.`;

/** What a proposal means for the votes before it. */
function meaningOf(state: FastState, ballot: number, value: number): string {
  const colour = valueName(value);
  const { latest, possible } = pickOf(state, ballot);
  const rival = possible.find((each) => each !== value);
  if (rival !== undefined) return `It had to drop ${valueName(rival)}, which may have won as well.`;
  if (possible.length === 0) return 'It was free to choose.';
  return chosenIn(state).some(([, winner]) => winner === value)
    ? `${upperFirst(colour)} has in fact won in ballot ${latest}, and so it stays.`
    : `As it happens ${colour} has not won in ballot ${latest}, but ${leaderOf(state, ballot)} cannot know that.`;
}

/** What a vote has led to. */
function outcomeOf(state: FastState, ballot: number, value: number): string {
  const colour = valueName(value);
  const voters = votersFor(state, ballot, value);
  const needed = quorumIn(state, ballot);
  if (ballot === FAST && hasCollided(state))
    return `The proposals have collided: no colour can reach ${inWords(needed)} votes in ballot 0 any more.`;
  if (voters.length > needed) return 'It was chosen before.';
  if (voters.length < needed)
    return `${upperFirst(colour)} has ${voters.length} of the ${needed} it needs.`;
  const chosen = `${membersNames(voters)} make ${inWords(needed)}: ${colour} is chosen`;
  const [before, winner] = chosenIn(state)[0]!;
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
          ? `${leaderOf(state, ballot)} has asked for ballot ${ballot} before.`
          : null;
      },
      label: (state, { ballot }) => `${leaderOf(state, ballot)} asks for ballot ${ballot}`,
      apply(state, { ballot }) {
        const caption = `${leaderOf(state, ballot)} asks everyone to promise ballot ${ballot}, a classic one. Each promise closes ballot 0 and reports the member's vote there.`;
        return step({ ...state, asked: state.asked.with(ballot, true) }, 'ask', caption);
      },
    }),
    promise: row(MEMBER, {
      refusal(state, { ballot, member }) {
        const { promised } = state.members[member]!;
        if (promised >= ballot)
          return `${memberName(member)} takes part in ballot ${promised} already.`;
        return state.asked[ballot] ? null : notAsked(state, ballot);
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
        const { length } = pickOf(state, ballot).heard;
        const isQuorum = length >= quorum;
        const outcome = isQuorum
          ? `That is a quorum. ${reasonFor(state, ballot)}`
          : `${leaderOf(state, ballot)} has heard ${length} of the ${quorum} it needs.`;
        return step(state, isQuorum ? 'quorum' : 'promise', `${promise} ${outcome}`);
      },
    }),
    propose: row(PROPOSAL, {
      refusal(state, { ballot, value }) {
        if (ballot === FAST) return 'In ballot 0 the clients propose, not the leader.';
        if (!state.asked[ballot]) return notAsked(state, ballot);
        const [leader, colour] = [leaderOf(state, ballot), valueName(value)];
        const proposed = state.proposed[ballot]!;
        const { quorum } = state.config;
        const pick = pickOf(state, ballot);
        if (pick.heard.length < quorum)
          return `${leader} has heard ${pick.heard.length} of the ${quorum} promises that a proposal needs. ${membersNames(pick.unheard)} may have voted for what ${leader} does not know of.`;
        if (proposed !== NONE)
          return `${leader} has proposed ${valueName(proposed)} in ballot ${ballot}, and a classic ballot has one value.`;
        if (pick.values.includes(value)) return null;
        const [winner] = pick.possible;
        if (winner === undefined) return notSent(value);
        if (pick.reported.length === 1) return reasonFor(state, ballot);
        const voters = [...pick.votersOf(winner), ...pick.unheard].toSorted((a, b) => a - b);
        return `${upperFirst(valueName(winner))} may have been chosen in ballot ${pick.latest}, by ${membersNames(voters)}, so ${leader} may not propose ${colour}.`;
      },
      label: (state, { ballot, value }) =>
        `${leaderOf(state, ballot)} proposes ${valueName(value)} in ballot ${ballot}`,
      apply(state, { ballot, value }) {
        const proposal = `${leaderOf(state, ballot)} proposes ${valueName(value)} in ballot ${ballot}.`;
        const caption = `${proposal} ${meaningOf(state, ballot, value)}`;
        return step({ ...state, proposed: state.proposed.with(ballot, value) }, 'propose', caption);
      },
    }),
    vote: row(VOTE, {
      refusal(state, { ballot, member, value }) {
        const { promised, votes } = state.members[member]!;
        const [leader, name] = [leaderOf(state, ballot), memberName(member)];
        if (ballot === FAST && !state.asked[FAST])
          return `${leader} has not opened ballot 0 to proposals.`;
        if (ballot === FAST && !state.sent[value]) return notSent(value);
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
        const isChosen = votersFor(state, ballot, value).length === quorumIn(state, ballot);
        const isLost = ballot === FAST && hasCollided(state);
        const kind = isChosen ? 'chosen' : isLost ? 'collided' : 'vote';
        const [name, colour] = [memberName(member), valueName(value)];
        const vote =
          ballot === FAST
            ? `${upperFirst(colour)} is the first proposal to reach ${name}, which votes for it in ballot 0.`
            : `${name} votes for ${colour} in ballot ${ballot}.`;
        return step(state, kind, `${vote} ${outcomeOf(state, ballot, value)}`);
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
    `${upperFirst(inWords(config.members))} members are to agree on one colour. In ballot 0, which is fast, ${inWords(config.fastQuorum)} equal votes decide; later ballots are classic and need ${inWords(config.quorum)}.`,
  invariants: {
    'one value chosen'(state) {
      const winners = [...new Set(chosenIn(state).map(([, value]) => valueName(value)))];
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

export const fastPaxos = piece({
  id: 'fast-paxos',
  title: 'Fast Paxos: the colour that may have won',
  question: 'Two proposals arrive at once, and no leader stands between. Which one has to win?',
  topic: 'paxos',
  listedIn: 'paxos',
  choices: { Green: propose(GREEN), Blue: propose(BLUE) },
  lesson: 'One round less costs a fourth member.',
  next: 'Why a leader asks before it proposes, and why three members are enough if it does.',
  alternative: 'two-phase-commit',
  panel: 76,
  engine: fastEngine,
  runs: {
    'fast-collision': {
      config: FOUR,
      ...inParts<FastAction>({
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
      ...inParts<FastAction>({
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
      ...inParts<FastAction>({
        'green-wins': [open, client(GREEN), ...votes(0, GREEN, 0, 1, 2)],
        heard: [client(BLUE), ...votes(0, BLUE, 3), ask, ...promises(0, 1, 3)],
        'two-winners': [propose(BLUE), ...votes(1, BLUE, 0, 1, 3)],
      }),
      poster: 'heard',
    },
  },
});
