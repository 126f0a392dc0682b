import * as v from 'valibot';
import type { ActionOf } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { capitalize } from '#core/format.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { formatDrop } from '../net/reasons.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import type { Host, NetEvent, NetState } from '../net/types.ts';
import { buildPairTopology, DEFAULT_PAIR, type PeerId, RELAY, STUN } from '../pair.ts';
import { getRoute, type MigratingPeerState } from './migrating-peer.ts';
import { PEER_RELAY_ENDPOINTS, withPeerRelay } from './peer-relay.ts';
import type { PathConfig, PathEvent, PathState, Route } from './types.ts';

const { row, engine } = createEngineTables<PathConfig, PathState, PathEvent>();

const SIDES = ['a', 'b'] as const;
const OTHER = { a: 'b', b: 'a' } as const;

/** Builds the two-peer topology with migrating peers as agents. */
function createInitialState(config: PathConfig, seed: number): PathState {
  const {
    a,
    b,
    messageIntervalMs,
    messageCount,
    probeIntervalMs,
    heartbeatIntervalMs,
    pathTimeoutMs,
  } = config;
  const pair = buildPairTopology({ ...DEFAULT_PAIR, a, b });
  const world = config.hasPeerRelay ? withPeerRelay(pair) : pair;
  const hosts: Record<string, Host> = { ...world.hosts };
  for (const side of SIDES) {
    const host = hosts[side]!;
    const port = host.agent.is === 'puncher' ? host.agent.port : 0;
    hosts[side] = {
      ...host,
      agent: {
        is: 'migrating-peer',
        peer: OTHER[side],
        port,
        stunServer: STUN,
        relay: RELAY,
        peerRelay: config.hasPeerRelay ? PEER_RELAY_ENDPOINTS[side] : null,
        // Not both in one millisecond, so that a frame is about one message.
        messageIntervalMs: side === 'a' ? messageIntervalMs : messageIntervalMs + 20,
        messageCount,
        probeIntervalMs: side === 'a' ? probeIntervalMs : probeIntervalMs + 60,
        heartbeatIntervalMs,
        pathTimeoutMs,
      },
    };
  }
  return { config, net: createNetState({ ...world, hosts }, seed) };
}

export function getPeerStates({ net }: PathState): Readonly<Record<PeerId, MigratingPeerState>> {
  const [a, b] = SIDES.map((side) => net.agents[side]);
  if (a?.is !== 'migrating-peer' || b?.is !== 'migrating-peer')
    throw new Error('Nobody talks here.');
  return { a, b };
}

/** Derives path events from one network step. */
function deriveEvents(
  before: PathState,
  after: PathState,
  events: readonly NetEvent[],
): PathEvent[] {
  const pathEvents: PathEvent[] = [];
  const [previous, current] = [getPeerStates(before), getPeerStates(after)];
  for (const side of SIDES) {
    const message =
      current[side].receivedMessages.length > previous[side].receivedMessages.length &&
      current[side].receivedMessages.at(-1);
    if (message) {
      const { sentAt, receivedAt, route } = message;
      const number = current[side].receivedMessages.length;
      pathEvents.push({
        kind: 'message',
        by: OTHER[side],
        number,
        latency: receivedAt - sentAt,
        relayed: route !== 'direct',
        route,
      });
    }
    const [from, to] = [previous[side].directEndpoint, current[side].directEndpoint];
    const route = getRoute(current[side]);
    const hasMoved = (from && formatEndpoint(from)) !== (to && formatEndpoint(to));
    if (hasMoved || route !== getRoute(previous[side])) {
      pathEvents.push({ kind: 'way', side, to: to && formatEndpoint(to), route });
    }
  }
  for (const event of events) {
    if (event.kind !== 'drop' || event.packet.payload.is !== 'probe') continue;
    const { by } = event.packet;
    if (by !== 'a' && by !== 'b') continue;
    pathEvents.push({ kind: 'died', by, words: formatDrop(after.net.topology, event) });
  }
  return pathEvents;
}

const MAX_STEPS_PER_FRAME = 2000;

function withUdp(net: NetState, side: PeerId, allowed: boolean): NetState {
  const id = `nat-${side}`;
  const device = net.topology.devices[id]!;
  const rules = { ...device.rules, udp: allowed ? ('allowed' as const) : ('blocked' as const) };
  const devices = { ...net.topology.devices, [id]: { ...device, rules } };
  return { ...net, topology: { ...net.topology, devices } };
}

export const isUdpAllowed = ({ net }: PathState, side: PeerId): boolean =>
  net.topology.devices[`nat-${side}`]?.rules.udp !== 'blocked';

/** Whether all messages have been sent, and delivered or lost. */
export const isFinished = (state: PathState): boolean => {
  const { messageCount } = state.config;
  const { a, b } = getPeerStates(state);
  return (
    state.net.queue.length === 0 ||
    (Math.min(a.sentCount, b.sentCount) >= messageCount &&
      a.receivedMessages.length + b.receivedMessages.length >= 2 * messageCount)
  );
};

const formatPeer = (side: PeerId): string => side.toUpperCase();

const ROUTE_PHRASES: Readonly<Record<Route, string>> = {
  direct: 'directly',
  'peer-relay': 'through C',
  relay: 'over the relay',
};

function describeEvent(event: PathEvent): string {
  switch (event.kind) {
    case 'message':
      return `${formatPeer(event.by)}’s message ${event.number} took ${event.latency} ms, ${ROUTE_PHRASES[event.route]}.`;
    case 'way': {
      const peer = formatPeer(event.side);
      return {
        direct: `${peer} has found a way: ${event.to} answers. From now on it talks directly.`,
        'peer-relay': `${peer} hears ${formatPeer(OTHER[event.side])} through C, the peer relay. From now on it sends that way.`,
        relay: `${peer} has heard nothing on its own way for too long, and talks over the relay again.`,
      }[event.route];
    }
    case 'died':
      return `${formatPeer(event.by)}’s probe dies. ${capitalize(event.words)}.`;
    case 'udp':
      return event.allowed
        ? `${formatPeer(event.side)}’s network lets UDP out again.`
        : `${formatPeer(event.side)}’s network no longer lets UDP out.`;
  }
}

function caption(state: PathState, events: readonly PathEvent[]): string {
  const { config } = state;
  const { a: one, b: other } = getPeerStates(state);
  if (events.length > 0) {
    const text = events.map(describeEvent).join(' ');
    const [first, last] = [other.receivedMessages[0], other.receivedMessages.at(-1)];
    const isLastMessage = isFinished(state) && events.some(({ kind }) => kind === 'message');
    if (!isLastMessage || !first || first.route === last?.route) return text;
    return `${text} The first took ${first.receivedAt - first.sentAt} ms, ${ROUTE_PHRASES[first.route]}.`;
  }
  if (one.sentCount > 0) {
    return `Everything is said. Of A’s ${one.sentCount} messages ${other.receivedMessages.length} were heard, of B’s ${other.sentCount} ${one.receivedMessages.length}.`;
  }
  const [a, b] = [
    formatDeviceKind(getDeviceKind(config.a)),
    formatDeviceKind(getDeviceKind(config.b)),
  ];
  return `In front of A: ${a}; in front of B: ${b}. Both have connected to a relay, and nothing has been said.${config.hasPeerRelay ? ' Beside B stands C, with one open port.' : ''}`;
}

export const pathEngine = engine({
  init: createInitialState,
  actions: {
    /** Advances the network to the next path event. */
    next: {
      refusal: (state) => (isFinished(state) ? 'Everything is said.' : null),
      label: () => 'Let them talk on',
      apply(state) {
        let here = state;
        for (let step = 0; step < MAX_STEPS_PER_FRAME && here.net.queue.length > 0; step += 1) {
          const { state: net, events } = advance(here.net);
          const next = { ...here, net };
          const pathEvents = deriveEvents(here, next, events);
          if (pathEvents.length > 0) return { state: next, events: pathEvents };
          here = next;
        }
        return { state: here, events: [] };
      },
    },
    /** Blocks or unblocks UDP at a side's device. */
    udp: row(
      { side: v.picklist(SIDES), allowed: v.boolean() },
      {
        candidates: () =>
          SIDES.flatMap((side) => [true, false].map((allowed) => ({ side, allowed }))),
        refusal(state, { side, allowed }) {
          if (!state.net.topology.devices[`nat-${side}`])
            return 'Nothing stands in front of that side.';
          return isUdpAllowed(state, side) === allowed ? 'So it is already.' : null;
        },
        label: (_, { side, allowed }) =>
          `${formatPeer(side)}’s network ${allowed ? 'lets UDP out again' : 'stops letting UDP out'}`,
        apply: (state, { side, allowed }) => ({
          state: { ...state, net: withUdp(state.net, side, allowed) },
          events: [{ kind: 'udp', side, allowed }],
        }),
      },
    ),
  },
  events: {
    message: [
      { when: ({ relayed }) => relayed, mark: ['a message over the relay', 'soft'] },
      { when: ({ relayed }) => !relayed, mark: ['a message directly', 'fresh'] },
    ],
    died: { mark: ['a probe dies', 'danger'] },
    way: { mark: ['a way is found, or given up', 'accent'] },
    udp: { mark: ['a way is found, or given up', 'accent'] },
  },
  stepSizes: { message: 'Message' },
  caption,
  invariants: {
    'no message is heard before it was said': (state) => {
      const { a, b } = getPeerStates(state);
      const early = [...a.receivedMessages, ...b.receivedMessages].find(
        ({ sentAt, receivedAt }) => receivedAt < sentAt,
      );
      return early
        ? `A message was heard at ${early.receivedAt} ms and said at ${early.sentAt}.`
        : null;
    },
  },
});

export type PathAction = ActionOf<typeof pathEngine.actions>;
