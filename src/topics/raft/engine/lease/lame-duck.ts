import * as v from 'valibot';
import {
  inSeconds,
  type ReadAction,
  type ReadEvent,
  type ReadState,
  readEngine,
  secondsOf,
  soonest,
  TICKS,
} from './read.ts';

/** What A does when its disk is full is for a reader to choose, and nothing else. */
export const lameDuckShape = v.strictObject({
  guard: v.literal('voters'),
  lease: v.literal(10),
  timeout: v.literal(10),
  error: v.literal(0),
  from: v.literal('sent'),
  sends: v.picklist(['heartbeats', 'nothing']),
});

/** In this order it reaches everybody, and A hears of it. */
const HEARTBEAT: readonly ReadAction[] = [
  { type: 'send' },
  { type: 'take', server: 1 },
  { type: 'take', server: 2 },
  { type: 'hear', server: 1 },
];

/**
 * A sends a heartbeat whenever the others have waited half their time, for as long as they would
 * have waited twice. If it sends none, B leads in the end.
 */
export function lameDuckCourse(state: ReadState): ReadAction | null {
  const { now, sent, rival } = state.lease;
  const isDue = now - sent >= TICKS / 2;
  const next = HEARTBEAT.find(
    (action) =>
      (action.type !== 'send' || isDue) && readEngine.refusalReason(state, action) === null,
  );
  if (next) return next;
  return now < 2 * TICKS && rival !== 'leads' ? soonest(state.lease) : null;
}

/** Whether A’s lease would end just now if it hung on what is in its log. */
export const isLogOld = ({ config, lease }: ReadState): boolean =>
  secondsOf(config, lease.now) === config.lease;

function caption(state: ReadState, events: readonly ReadEvent[]): string {
  const { config, lease } = state;
  const passed = inSeconds(secondsOf(config, lease.now));
  const waited = inSeconds(secondsOf(config, lease.now - lease.held[0].taken));
  const exited = config.sends === 'nothing';
  switch (events[0]?.type) {
    case undefined:
      return exited
        ? 'A’s disk is full, so A has exited. No more heartbeats come.'
        : 'A leads, and its disk is full. It can send heartbeats, and it can write nothing.';
    case 'tick':
      if (!exited && isLogOld(state))
        return `${passed} have passed. With LeaseGuard A’s lease is over, since nothing new has got into its log.`;
      return `B has heard nothing of A for ${waited}. After ${config.timeout} it would want to lead.`;
    case 'hear':
      return lease.now < 2 * TICKS
        ? 'A’s heartbeat arrives. That renews A’s lease, and B begins to wait anew.'
        : `For ${passed} nothing could be written and nobody else was elected, and so it goes on until somebody stops A.`;
    case 'lead':
      return `B leads, and takes writes again. Nobody could write for ${passed}.`;
    default:
      return readEngine.caption(state, events);
  }
}

/** Two that lead for whoever watches: a heartbeat is one step, and so is the time between two. */
export const lameDuckEngine: typeof readEngine = {
  ...readEngine,
  caption,
  frameGroup([event]) {
    if (event?.type === 'tick') return 'time';
    return HEARTBEAT.some(({ type }) => type === event?.type) ? 'heartbeat' : null;
  },
};
