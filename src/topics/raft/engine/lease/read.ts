import * as v from 'valibot';
import { type ActionOf, actionSchema, nonNegativeInteger } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { serverName } from '../names.ts';
import {
  type LeaseConfig,
  type LeaseState,
  leaseEngine,
  mayAnswer,
  rivalMayCommit,
} from './engine.ts';

/** A lease as people set one, and somebody who reads: both in seconds, the error of clocks in percent. */
export const readShape = v.strictObject({
  guard: v.picklist(['voters', 'log']),
  lease: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(20)),
  timeout: v.pipe(nonNegativeInteger, v.minValue(1), v.maxValue(20)),
  /** A’s clock is so much slow, and those of the others are so much fast. */
  error: v.pipe(nonNegativeInteger, v.maxValue(40)),
  from: v.picklist(['sent', 'answered']),
  /** What A still sends when its disk is full. */
  sends: v.exactOptional(v.picklist(['heartbeats', 'nothing'])),
});
export type ReadConfig = Readonly<v.InferOutput<typeof readShape>>;

/** What came of the last read: A gave the value of yesterday, the right one, or asked the others. */
type Answer = 'old' | 'right' | 'asks';

export interface ReadState {
  readonly config: ReadConfig;
  readonly lease: LeaseState;
  readonly answer: Answer | null;
}

const readActions = v.union([leaseEngine.actions, actionSchema('read')]);
export type ReadAction = ActionOf<typeof readActions>;
export type ReadEvent = ReadAction & { readonly kind: string };

/** Into so many ticks the time is cut that the others wait. */
export const TICKS = 4;

/**
 * Ticks are a part of the time that the others wait, so that nothing is rounded. Clocks are counted
 * in whole numbers: `unit` is a second.
 */
export function leaseOf(config: ReadConfig, ticks = TICKS): LeaseConfig {
  const { guard, lease, timeout, error, from, sends } = config;
  const unit = ticks * (100 + error);
  return {
    guard,
    from,
    sends,
    lease: lease * unit,
    timeout: timeout * unit,
    leaderClock: (100 - error) * 100 * timeout,
    otherClocks: (100 + error) * 100 * timeout,
    waits: true,
    limit: Number.POSITIVE_INFINITY,
  };
}

/** The longest lease that is safe: timeout · (1 − e) / (1 + e). */
export const longestLease = ({ timeout, error }: Pick<ReadConfig, 'timeout' | 'error'>): number =>
  (timeout * (100 - error)) / (100 + error);

/** Real seconds. */
export const secondsOf = ({ timeout, error }: ReadConfig, ticks: number): number =>
  (ticks * timeout * 100) / (TICKS * (100 + error));

/** Seconds that A’s clock has counted of its lease. */
export const countedByA = ({ config, lease: { now, leasedFrom } }: ReadState): number =>
  (secondsOf(config, now - leasedFrom) * (100 - config.error)) / 100;

/** Who wants to lead does each of it as soon as it may; it is the worst that can happen to A. */
export function soonest(state: LeaseState): Exclude<ReadAction, { readonly type: 'read' }> {
  const may = (['stand', 'vote', 'lead'] as const).find(
    (type) => leaseEngine.refusalReason(state, { type }) === null,
  );
  return { type: may ?? 'tick' };
}

/** When B leads, and when it commits, in ticks. */
export function whenReplaced(config: ReadConfig): {
  readonly leads: number;
  readonly commits: number;
} {
  let state = leaseEngine.init(leaseOf(config), 1);
  let leads: number | null = null;
  while (!rivalMayCommit(state)) {
    if (state.rival === 'leads') leads ??= state.now;
    const next = state.rival === 'leads' ? ({ type: 'tick' } as const) : soonest(state);
    state = leaseEngine.step(state, next).state;
  }
  return { leads: leads ?? state.now, commits: state.now };
}

const round = (seconds: number) => String(Math.round(seconds * 10) / 10);
export const inSeconds = (seconds: number) =>
  `${round(seconds)} ${round(seconds) === '1' ? 'second' : 'seconds'}`;

function answerOf(lease: LeaseState): Answer {
  if (!mayAnswer(lease)) return 'asks';
  return rivalMayCommit(lease) ? 'old' : 'right';
}

function caption(state: ReadState, [event]: readonly ReadEvent[]): string {
  const { config, answer } = state;
  const counted = countedByA(state);
  const left = config.lease - counted;
  switch (event?.type) {
    case undefined:
      return 'A leads, and all have just answered it. From now on nothing that A sends has to arrive in time.';
    case 'tick':
      return left > 0
        ? `A’s clock has counted ${inSeconds(counted)}. For ${round(left)} more it answers reads without asking anybody.`
        : `A’s clock has counted ${inSeconds(counted)}, and its lease is over. From now on A asks the others before it answers.`;
    case 'send':
      return 'A sends a heartbeat. Nobody says when it will arrive.';
    case 'take':
      return `${serverName(event.server)} takes the heartbeat, and begins to wait anew.`;
    case 'hear':
      return `A hears that ${serverName(event.server)} has its heartbeat. It counts its lease from when it ${config.from === 'sent' ? 'sent that' : 'heard so'}.`;
    case 'stand':
      return `B has waited for ${inSeconds(config.timeout)} by its own clock, and wants to lead.`;
    case 'vote':
      return 'C has waited as long, and votes for B.';
    case 'lead':
      return 'B leads, and has put g in the place of b. Nobody has told A, which still wears its hat.';
    case 'read':
      if (answer === 'right') return 'A answers b. That is right: nobody has changed x yet.';
      return answer === 'old'
        ? `A answers b, the value of yesterday. Its lease has ${round(left)} of its seconds to go, and B has changed x already.`
        : 'A’s lease is over, so it asks the others first, and learns that B leads. Nobody reads an old value.';
  }
}

/** Two that lead, two clocks, and a client that asks the wrong one. */
export const readEngine = defineEngine<ReadConfig, ReadState, ReadAction, ReadEvent>({
  actions: readActions,
  init: (config, seed) => ({
    config,
    lease: leaseEngine.init(leaseOf(config), seed),
    answer: null,
  }),
  enabled: ({ config, lease }) => [
    ...leaseEngine.enabled(lease),
    ...(config.sends === 'nothing' ? [] : [{ type: 'read' } as const]),
  ],
  refusalReason({ config, lease }, taken) {
    if (taken.type !== 'read') return leaseEngine.refusalReason(lease, taken);
    return config.sends === 'nothing' ? 'A has exited, and answers nobody.' : null;
  },
  step(state, taken) {
    const events = [{ ...taken, kind: taken.type }];
    if (taken.type === 'read')
      return { state: { ...state, answer: answerOf(state.lease) }, events };
    return {
      state: { ...state, lease: leaseEngine.step(state.lease, taken).state, answer: null },
      events,
    };
  },
  caption,
  describe: ({ config }, taken) => {
    switch (taken.type) {
      case 'tick':
        return `Wait ${round(secondsOf(config, 1))} s`;
      case 'send':
        return 'A sends';
      case 'take':
        return `${serverName(taken.server)} hears A`;
      case 'hear':
        return `A hears ${serverName(taken.server)}`;
      case 'stand':
        return 'B stands';
      case 'vote':
        return 'C votes';
      case 'lead':
        return 'B leads';
      case 'read':
        return 'Read x';
    }
  },
  invariants: {},
  markKinds: [
    { id: 'lead', label: 'B leads', tone: 'accent' },
    { id: 'read', label: 'read', tone: 'danger' },
  ],
  markKind: ([event]) => (event?.kind === 'lead' || event?.kind === 'read' ? event.kind : null),
  stepSizes: [{ id: 'move', label: 'Move' }],
  stepSize: () => 0,
});
