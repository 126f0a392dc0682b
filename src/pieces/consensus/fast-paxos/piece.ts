import { cross, range } from 'd3-array';
import type { ActionOf } from '#core/action.ts';
import { capitalize, formatList } from '#core/format.ts';
import {
  formatMembers,
  memberName,
  spellNumber,
  valueName,
} from '#topics/paxos/engine/game/names.ts';
import { definePiece } from '../../kit/piece.ts';
import { createPieceTables, indexFields } from '../../kit/tables.ts';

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
type Kind = 'ask' | 'quorum' | 'collided' | 'chosen';

const { row, engine } = createPieceTables<FastConfig, FastState, Kind>();
const updateMember = ({ members }: FastState, member: number, change: Partial<FastMember>) => ({
  members: members.with(member, { ...members[member]!, ...change }),
});
export const getLeader = ({ config }: FastState, ballot: number) => ballot % config.members;
const getLeaderName = (state: FastState, ballot: number) => memberName(getLeader(state, ballot));
const getQuorumSize = ({ config }: FastState, ballot: number) =>
  ballot === FAST ? config.fastQuorum : config.quorum;
const listVoters = ({ config, members }: FastState, ballot: number, value: number) =>
  range(config.members).filter((member) => members[member]!.votes[ballot] === value);
const countPromises = ({ members }: FastState, ballot: number) =>
  members.filter(({ promises }) => promises[ballot]).length;
const isPrepared = (state: FastState, ballot: number) =>
  countPromises(state, ballot) >= state.config.quorum;

/** Lists the pairs of a ballot and a value that is chosen in it. */
export const listChosen = (state: FastState) =>
  cross(range(state.config.ballots), range(state.config.values)).filter(
    ([ballot, value]) => listVoters(state, ballot, value).length >= getQuorumSize(state, ballot),
  );
const listWinners = (state: FastState) => [...new Set(listChosen(state).map(([, value]) => value))];

/** Whether no value can be chosen in the fast ballot any more, whatever the others vote for. */
function hasCollided(state: FastState): boolean {
  const counts = range(state.config.values).map((value) => listVoters(state, FAST, value).length);
  return Math.max(...counts) + listVoters(state, FAST, NONE).length < state.config.fastQuorum;
}

/**
 * Computes the values that bind a leader (Lamport, “Fast Paxos”, 2006, section 3.2): of the latest
 * ballot reported, the only value with votes, else those that a quorum may have chosen. Without any
 * the leader is free. `reason` is a clause for captions and refusals.
 */
function pickValues(state: FastState, ballot: number): { values: number[]; reason: string } {
  const { config, members } = state;
  const hasPromised = (member: number) => members[member]!.promises[ballot];
  const nonResponders = range(config.members).filter((member) => !hasPromised(member));
  const latest = range(ballot).findLastIndex((before) =>
    members.some(({ promises, votes }) => promises[ballot] && votes[before] !== NONE),
  );
  const listReporters = (value: number) => listVoters(state, latest, value).filter(hasPromised);
  const reported = range(config.values).filter((value) => listReporters(value).length > 0);
  if (reported.length === 1)
    return { values: reported, reason: `Only ${valueName(reported[0]!)} is reported` };

  const needed = getQuorumSize(state, latest);
  const values = reported.filter(
    (each) => listReporters(each).length + nonResponders.length >= needed,
  );
  if (values.length === 0) return { values, reason: 'No colour can have won' };
  const colours = formatList(values.map(valueName));
  if (values.length > 1) return { values, reason: `${capitalize(colours)} may each have won` };
  const voters = listReporters(values[0]!);
  const reason =
    voters.length >= needed
      ? `${capitalize(colours)} has ${formatMembers(voters)}: it has been chosen`
      : `${voters.map(memberName).join(', ')} and silent ${formatMembers(nonResponders)} may have chosen ${colours}`;
  return { values, reason };
}

/** Describes a leader's progress: its count of promises, or with a quorum what it may propose. */
function describePromises(state: FastState, ballot: number): string {
  const leader = getLeaderName(state, ballot);
  if (!isPrepared(state, ballot))
    return `${leader} has ${countPromises(state, ballot)} of the ${state.config.quorum} promises it needs.`;
  const { values, reason } = pickValues(state, ballot);
  if (values.length === 0) return `${reason}, so ${leader} is free.`;
  return `${reason}. ${leader} ${values.length === 1 ? 'must propose it' : 'can propose only one'}.`;
}

/** Describes the consequence of a vote. */
function describeVote(state: FastState, ballot: number, value: number): string {
  const colour = capitalize(valueName(value));
  const votes = listVoters(state, ballot, value).length;
  const needed = getQuorumSize(state, ballot);
  if (ballot === FAST && hasCollided(state))
    return `The proposals have collided: no colour can reach ${spellNumber(needed)} votes any more.`;
  if (votes < needed) return `${colour} has ${votes} of the ${needed} votes it needs.`;
  if (votes > needed) return `${colour} was chosen already.`;
  if (listWinners(state).length > 1) return `${colour} is chosen too: there are two winners.`;
  if (listChosen(state).length > 1) return `${colour} is chosen again.`;
  return `With ${spellNumber(needed)} votes it is chosen, ${ballot === FAST ? 'and no leader passed it on' : 'at the cost of another ballot'}.`;
}

const refuseUnasked = (state: FastState, ballot: number) =>
  !state.asked[ballot] && `${getLeaderName(state, ballot)} has not opened ballot ${ballot}.`;
const refuseUnsent = ({ sent }: FastState, value: number) =>
  !sent[value] && `No client has proposed ${valueName(value)}.`;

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
  introduction: ({ config }) =>
    `${capitalize(spellNumber(config.members))} members are to agree on one colour. Ballot 0 is fast, and ${spellNumber(config.fastQuorum)} equal votes decide it.`,
  actions: {
    open: {
      refusals: ({ asked }) => [asked[FAST] && 'Ballot 0 is open to proposals already.'],
      label: () => 'R0 opens ballot 0 to any value',
      changes: ({ asked }) => ({ asked: asked.with(FAST, true) }),
      consequence: () => 'Each member will vote for the first proposal that reaches it.',
      kind: () => 'ask',
    },
    client: row(indexFields('value'), {
      refusals: ({ sent }, { value }) => [
        sent[value] && `A client has proposed ${valueName(value)} already.`,
      ],
      label: (_, { value }) => `A client proposes ${valueName(value)}`,
      changes: ({ sent }, { value }) => ({ sent: sent.with(value, true) }),
      consequence: ({ sent }) =>
        sent.filter(Boolean).length > 1
          ? 'It does not know that it has a rival.'
          : 'It writes straight to every member, which saves one message delay.',
    }),
    ask: row(indexFields('ballot'), {
      refusals: (state, { ballot }) => [
        ballot === FAST && 'Ballot 0 is the first, so nobody has to promise anything for it.',
        state.asked[ballot] && `${getLeaderName(state, ballot)} has asked for this ballot before.`,
      ],
      label: (state, { ballot }) => `${getLeaderName(state, ballot)} asks for ballot ${ballot}`,
      changes: ({ asked }, { ballot }) => ({ asked: asked.with(ballot, true) }),
      consequence: () =>
        'This one is classic: members close the earlier ballots and report their votes.',
    }),
    promise: row(indexFields('ballot', 'member'), {
      refusals: (state, { ballot, member }) => [
        state.members[member]!.promised >= ballot &&
          `${memberName(member)} takes part in ballot ${state.members[member]!.promised} already.`,
        refuseUnasked(state, ballot),
      ],
      label: (_, { ballot, member }) => `${memberName(member)} promises ballot ${ballot}`,
      changes(state, { ballot, member }) {
        const promises = state.members[member]!.promises.with(ballot, true);
        return updateMember(state, member, { promised: ballot, promises });
      },
      consequence(state, { ballot, member }) {
        const vote = state.members[member]!.votes.findLast((each) => each !== NONE);
        return `It reports ${vote === undefined ? 'no vote' : valueName(vote)}. ${describePromises(state, ballot)}`;
      },
      kind: (state, { ballot }) => (isPrepared(state, ballot) ? 'quorum' : null),
    }),
    propose: row(indexFields('ballot', 'value'), {
      refusals(state, { ballot, value }) {
        const leader = getLeaderName(state, ballot);
        const { values, reason } = pickValues(state, ballot);
        const isExcluded = values.length > 0 && !values.includes(value);
        return [
          ballot === FAST && 'In ballot 0 the clients propose, not the leader.',
          refuseUnasked(state, ballot),
          !isPrepared(state, ballot) &&
            `${describePromises(state, ballot)} It could overlook a colour that has won.`,
          state.proposed[ballot] !== NONE &&
            `${leader} has proposed already, and a classic ballot has one value.`,
          isExcluded && `${reason}, so ${leader} may not propose ${valueName(value)}.`,
          refuseUnsent(state, value),
        ];
      },
      label: (state, { ballot, value }) =>
        `${getLeaderName(state, ballot)} proposes ${valueName(value)} in ballot ${ballot}`,
      changes: ({ proposed }, { ballot, value }) => ({ proposed: proposed.with(ballot, value) }),
      consequence(state, { ballot, value }) {
        const { values } = pickValues(state, ballot);
        if (values.length === 0) return 'It was free to choose.';
        if (values.length > 1) return 'That is a guess: another colour may have won.';
        return listWinners(state).includes(value)
          ? 'That colour has in fact won, and so it stays.'
          : 'That colour has not won, but the leader sees only the reports.';
      },
    }),
    vote: row(indexFields('ballot', 'member', 'value'), {
      refusals(state, { ballot, member, value }) {
        const { promised, votes } = state.members[member]!;
        const name = memberName(member);
        return [
          votes[ballot] !== NONE &&
            `${name} has voted for ${valueName(votes[ballot]!)} in ballot ${ballot}, and has one vote there.`,
          promised > ballot &&
            `${name} has promised ballot ${promised}, which closes ballot ${ballot}.`,
          refuseUnasked(state, ballot),
          ballot === FAST
            ? refuseUnsent(state, value)
            : state.proposed[ballot] !== value &&
              `${getLeaderName(state, ballot)} has not proposed ${valueName(value)} in ballot ${ballot}.`,
        ];
      },
      label: (_, { ballot, member, value }) =>
        `${memberName(member)} votes for ${valueName(value)} in ballot ${ballot}`,
      changes(state, { ballot, member, value }) {
        const votes = state.members[member]!.votes.with(ballot, value);
        return updateMember(state, member, { promised: ballot, votes });
      },
      consequence: (state, { ballot, value }) => describeVote(state, ballot, value),
      kind(state, { ballot, value }) {
        if (ballot === FAST && hasCollided(state)) return 'collided';
        return listVoters(state, ballot, value).length === getQuorumSize(state, ballot)
          ? 'chosen'
          : null;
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
  invariants: {
    'one value chosen'(state) {
      const winners = listWinners(state).map(valueName);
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
const promises = (member: number[]) => ({ type: 'promise', ballot: 1, member }) as const;
const propose = (value: number) => ({ type: 'propose', ballot: 1, value }) as const;
const votes = (ballot: number, value: number, member: number[]) =>
  ({ type: 'vote', ballot, member, value }) as const;

export default definePiece({
  id: 'fast-paxos',
  title: 'Fast Paxos: the colour that may have won',
  name: 'Fast Paxos',
  tagline: 'A shorter path, with larger quorums',
  question: 'Two proposals arrive at once, and no leader stands between. Which one has to win?',
  figureTitle: 'Votes in each ballot',
  description:
    'Fast Paxos saves a round. When two proposals collide, find the colour that may have won, and see why that takes a fourth member.',
  words:
    'Fast Paxos, fast quorum, fast round, collision, one round trip, leaderless, EPaxos, classic round, consensus latency, three quarters',
  published: '2026-12-24',
  order: 5,
  topic: 'paxos',
  listedIn: 'paxos',
  engine: fastEngine,
  runs: {
    'fast-collision': {
      config: FOUR,
      script: {
        opened: [open],
        rivals: [client(GREEN), client(BLUE)],
        collided: [
          votes(0, GREEN, [0]),
          votes(0, BLUE, [2]),
          votes(0, GREEN, [1]),
          votes(0, BLUE, [3]),
        ],
        asked: [ask],
        heard: [promises([1, 0, 2])],
        proposed: [propose(GREEN)],
        decided: [votes(1, GREEN, [1, 0, 2])],
        agreed: [votes(1, GREEN, [3])],
      },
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
      script: {
        opened: [open],
        'one-against': [client(GREEN), votes(0, GREEN, [0, 1]), client(BLUE), votes(0, BLUE, [3])],
        decided: [votes(0, GREEN, [2])],
        doubted: [ask],
        heard: [promises([1, 3, 2])],
        confirmed: [propose(GREEN), votes(1, GREEN, [1, 3, 2])],
      },
      poster: 'decided',
    },
    'fast-small-quorum': {
      title: 'Fast with a bare majority',
      summary:
        'Three of five are enough for a classic ballot; for a fast one they let two colours win.',
      config: { ...FOUR, members: 5 },
      expectedViolations: ['one value chosen'],
      script: {
        'green-wins': [open, client(GREEN), votes(0, GREEN, [0, 1, 2])],
        heard: [client(BLUE), votes(0, BLUE, [3]), ask, promises([0, 1, 3])],
        'two-winners': [propose(BLUE), votes(1, BLUE, [0, 1, 3])],
      },
      poster: 'heard',
    },
  },
  check: {
    reference: null,
    result:
      'A test visits every state with four acceptors, two values and two ballots, and compares the values that the leader may propose with the rule in Lamport’s paper.',
    limits:
      'The figure has a third value and a third ballot, and the rule is written in our own test code. No implementation of Fast Paxos was run.',
  },
});
