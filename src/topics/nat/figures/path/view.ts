import { greatest } from 'd3-array';
import type { Frame } from '#core/engine.ts';
import type { PeerId } from '../../engine/pair.ts';
import { getPeerStates, type PathAction } from '../../engine/path/engine.ts';
import type { PathEvent, PathState, Route } from '../../engine/path/types.ts';

export type PathFrame = Frame<PathState, PathAction, PathEvent>;

/** Delivered message: its sender (`by`), send time (`at`) and latency, in milliseconds. */
export interface MessageDot {
  readonly by: PeerId;
  readonly at: number;
  readonly latency: number;
  readonly route: Route;
  readonly current: boolean;
}

/** Interval, in milliseconds, in which a peer sends over one route. */
export interface PathPeriod {
  readonly side: PeerId;
  readonly from: number;
  readonly to: number;
  readonly route: Route;
}

export interface PathView {
  readonly now: number;
  /** Route of the message that arrived last; `null` before the first. */
  readonly latestRoute: Route | null;
  readonly dots: readonly MessageDot[];
  readonly periods: readonly PathPeriod[];
  readonly droppedProbes: readonly { readonly by: PeerId; readonly at: number }[];
  readonly outages: readonly { readonly from: number; readonly to: number }[];
  readonly sentCounts: Readonly<Record<PeerId, number>>;
  readonly deliveredCounts: Readonly<Record<PeerId, number>>;
}

const SIDES = ['a', 'b'] as const;

export function createPathView(frames: readonly PathFrame[], index: number): PathView {
  const { state, events } = frames[index]!;
  const { now } = state.net;
  const both = getPeerStates(state);
  const fresh = events.find((event) => event.kind === 'message');
  const dots = SIDES.flatMap((by) => {
    const { receivedMessages } = both[by === 'a' ? 'b' : 'a'];
    return receivedMessages.map(({ sentAt, receivedAt, route }, i): MessageDot => {
      const current =
        fresh?.kind === 'message' && fresh.by === by && i === receivedMessages.length - 1;
      return { by, at: sentAt, latency: receivedAt - sentAt, route, current };
    });
  });
  const run = frames.slice(0, index + 1);
  return {
    now,
    latestRoute: greatest(dots, ({ at, latency }) => at + latency)?.route ?? null,
    dots,
    periods: SIDES.flatMap((side) => listPeriods(run, side, now)),
    droppedProbes: run.flatMap(({ state: then, events: what }) =>
      what.flatMap((e) => (e.kind === 'died' ? [{ by: e.by, at: then.net.now }] : [])),
    ),
    outages: listOutages(run, now),
    sentCounts: { a: both.a.sentCount, b: both.b.sentCount },
    deliveredCounts: { a: both.b.receivedMessages.length, b: both.a.receivedMessages.length },
  };
}

function listPeriods(run: readonly PathFrame[], side: PeerId, now: number): readonly PathPeriod[] {
  const found: PathPeriod[] = [];
  let from = 0;
  let route: Route = 'relay';
  for (const { state, events } of run) {
    for (const event of events) {
      if (event.kind !== 'way' || event.side !== side) continue;
      found.push({ side, from, to: state.net.now, route });
      from = state.net.now;
      route = event.route;
    }
  }
  return [...found, { side, from, to: now, route }];
}

function listOutages(run: readonly PathFrame[], now: number) {
  const found: { from: number; to: number }[] = [];
  let from: number | null = null;
  for (const { state, events } of run) {
    for (const event of events) {
      if (event.kind !== 'udp') continue;
      if (!event.allowed) from ??= state.net.now;
      else if (from !== null) {
        found.push({ from, to: state.net.now });
        from = null;
      }
    }
  }
  return from === null ? found : [...found, { from, to: now }];
}
