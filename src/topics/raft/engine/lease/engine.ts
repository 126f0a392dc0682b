import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import type { Step } from '../../../../lab/engine.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { serverName } from '../names.ts';

/**
 * How long a leader may answer reads alone, with clocks that err. A leads, and has just been
 * answered; B is the one that would replace it, with the vote of C. Time is real, in whole ticks,
 * and each server counts it by its own clock. After Ongaro's dissertation, section 6.4.1, and
 * LeaseGuard (arXiv 2512.15659).
 */
export interface LeaseConfig {
  /** Who makes sure that no other leader commits: voters that wait, or the new leader by its log. */
  readonly guard: 'voters' | 'log';
  /** Ticks of A's clock for which it answers alone. */
  readonly lease: number;
  /** Ticks of their own clocks that the others wait. */
  readonly timeout: number;
  /** How fast A's clock runs, in percent, and how fast those of the others do. */
  readonly leaderClock: number;
  readonly otherClocks: number;
  /** What A counts its lease from: when it sent the message, or when it was answered. */
  readonly from: 'sent' | 'answered';
  /**
   * What A can still send when its disk is full: heartbeats and no entries, or nothing, since it has
   * exited. Everything, if not said.
   */
  readonly sends?: 'heartbeats' | 'nothing';
  /** Whether anybody waits at all. */
  readonly waits: boolean;
  /** Ticks until the end. */
  readonly limit: number;
}

/** A heartbeat, or with LeaseGuard an entry; times are those of real ticks. */
interface Held {
  readonly sent: number;
  readonly taken: number;
}

export interface LeaseState {
  readonly config: LeaseConfig;
  readonly now: number;
  /** From when A counts its lease. */
  readonly leasedFrom: number;
  /** The newest message that A has sent, and the newest that it was answered. */
  readonly sent: number;
  readonly answered: number;
  /** The newest message that B and C have taken. */
  readonly held: readonly [b: Held, c: Held];
  readonly rival: 'none' | 'stands' | 'has a majority' | 'leads';
}

interface LeaseEvent {
  readonly kind: 'tick' | 'send' | 'take' | 'hear' | 'stand' | 'vote' | 'lead';
}

const { row, engine } = createEngineTables<LeaseConfig, LeaseState, LeaseEvent>();

/** B or C, which are 1 and 2. */
const member = { server: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(2)) };
const bothMembers = () => [{ server: 1 }, { server: 2 }];

const heldBy = ({ held }: LeaseState, server: number) => held[server - 1]!;
const counted = (ticks: number, percent: number) => (ticks * percent) / 100;

/** Whether enough time has passed by their own clocks since a moment. */
function hasWaited({ config, now }: LeaseState, since: number): boolean {
  return !config.waits || counted(now - since, config.otherClocks) >= config.timeout;
}

export function mayAnswer({ config, now, leasedFrom }: LeaseState): boolean {
  return config.sends !== 'nothing' && counted(now - leasedFrom, config.leaderClock) < config.lease;
}

/** With LeaseGuard a new leader writes at once, and commits when the newest entry before is old. */
export function rivalMayCommit(state: LeaseState): boolean {
  if (state.rival !== 'leads') return false;
  return state.config.guard === 'voters' || hasWaited(state, state.held[0].sent);
}

const after = (kind: LeaseEvent['kind'], state: LeaseState): Step<LeaseState, LeaseEvent> => ({
  state,
  events: [{ kind }],
});

const messageName = ({ config }: LeaseState): string =>
  config.guard === 'voters' ? 'heartbeat' : 'entry';

export const leaseEngine = engine({
  init: (config) => ({
    config,
    now: 0,
    leasedFrom: 0,
    sent: 0,
    answered: 0,
    held: [
      { sent: 0, taken: 0 },
      { sent: 0, taken: 0 },
    ],
    rival: 'none',
  }),
  actions: {
    stand: {
      refusal(state) {
        if (state.rival !== 'none') return 'B stands already.';
        return state.config.guard === 'log' || hasWaited(state, state.held[0].taken)
          ? null
          : 'B has heard of A too lately to stand.';
      },
      label: () => 'B stands for the next term',
      apply: (state) => after('stand', { ...state, rival: 'stands' }),
    },
    vote: {
      refusal(state) {
        const [b, c] = state.held;
        if (state.rival !== 'stands') return 'Nobody needs the vote of C.';
        if (state.config.guard === 'log')
          return b.sent >= c.sent ? null : 'The log of B lacks an entry that C has.';
        return hasWaited(state, c.taken)
          ? null
          : 'C has heard of A too lately to vote for another.';
      },
      label: () => 'C votes for B',
      apply: (state) => after('vote', { ...state, rival: 'has a majority' }),
    },
    lead: {
      refusal: ({ rival }) => (rival === 'has a majority' ? null : 'B has no majority.'),
      label: () => 'B leads',
      apply: (state) => after('lead', { ...state, rival: 'leads' }),
    },
    /** The newest message of A arrives. */
    take: row(member, {
      candidates: bothMembers,
      refusal(state, { server }) {
        const { rival, sent } = state;
        const name = serverName(server);
        if (rival !== 'none' && (server === 1 || rival !== 'stands'))
          return `${name} is in a later term, and takes nothing from A.`;
        return heldBy(state, server).sent < sent ? null : `${name} has taken what A has sent.`;
      },
      label: (state, { server }) => `${serverName(server)} takes the ${messageName(state)} of A`,
      apply(state, { server }) {
        const [b, c] = state.held;
        const taken = { sent: state.sent, taken: state.now };
        return after('take', { ...state, held: server === 1 ? [taken, c] : [b, taken] });
      },
    }),
    /** The answer to that message arrives. */
    hear: row(member, {
      candidates: bothMembers,
      refusal: (state, { server }) =>
        heldBy(state, server).sent > state.answered ? null : 'A has heard that.',
      label: (state, { server }) =>
        `A hears that ${serverName(server)} has its ${messageName(state)}`,
      apply(state, { server }) {
        const answered = heldBy(state, server).sent;
        const leasedFrom = state.config.from === 'sent' ? answered : state.now;
        return after('hear', { ...state, answered, leasedFrom });
      },
    }),
    send: {
      refusal({ config, sent, now }) {
        if (config.sends === 'nothing') return 'A has exited, and sends nothing.';
        if (config.sends === 'heartbeats' && config.guard === 'log')
          return 'A’s disk is full. Only an entry would renew its lease, and it can write none.';
        return sent < now ? null : 'A has sent a message in this tick.';
      },
      label: ({ config }) => `A sends ${config.guard === 'voters' ? 'a heartbeat' : 'an entry'}`,
      apply: (state) => after('send', { ...state, sent: state.now }),
    },
    tick: {
      refusal: ({ config, now }) =>
        now < config.limit ? null : `The run ends after ${config.limit} ticks.`,
      label: () => 'A tick passes',
      apply: (state) => after('tick', { ...state, now: state.now + 1 }),
    },
  },
  events: {
    send: { mark: ['message', 'soft'] },
    lead: { mark: ['lead', 'accent'] },
    tick: { stepSize: 'tick' },
  },
  stepSizes: { move: 'Move', tick: 'Tick' },
  caption(state) {
    const { config, now, leasedFrom } = state;
    const count = counted(now - leasedFrom, config.leaderClock);
    const answers = mayAnswer(state) ? 'answers reads alone' : 'has to ask the others';
    const lead = `After ${now} ticks, A has counted ${count} of ${config.lease} and ${answers}.`;
    if (state.rival !== 'leads') return lead;
    return `${lead} B leads, and ${rivalMayCommit(state) ? 'commits' : 'waits before it commits'}.`;
  },
  invariants: {
    fresh: (state) =>
      mayAnswer(state) && rivalMayCommit(state)
        ? 'B commits a write, and A answers a read without it.'
        : null,
  },
});
