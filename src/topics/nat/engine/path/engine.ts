import * as v from 'valibot';
import type { ActionOf } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { describeDropper } from '../net/reasons.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import type { Host, NetEvent, NetState } from '../net/types.ts';
import { DEFAULT_PAIR, type PeerId, RELAY, STUN } from '../pair.ts';
import { buildPairTopology } from '../pair-topology.ts';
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
    throw new Error('The hosts are not migrating peers.');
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
    pathEvents.push({ kind: 'died', by, words: describeDropper(after.net.topology, event) });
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
  relay: 'through the relay',
};

function describeEvent(event: PathEvent): string {
  switch (event.kind) {
    case 'message':
      return `${formatPeer(event.by)}’s message ${event.number} arrives ${ROUTE_PHRASES[event.route]} in ${event.latency} ms.`;
    case 'way': {
      const peer = formatPeer(event.side);
      return {
        direct: `${peer} gets a reply from ${event.to}, and switches to the direct path.`,
        'peer-relay': `${peer} reaches ${formatPeer(OTHER[event.side])} through the peer relay C, and switches to that path.`,
        relay: `${peer}’s path times out, so ${peer} falls back to the relay.`,
      }[event.route];
    }
    case 'died':
      return `${formatPeer(event.by)}’s probe is dropped by ${event.words}.`;
    case 'udp':
      return event.allowed
        ? `${formatPeer(event.side)}’s network allows UDP again.`
        : `${formatPeer(event.side)}’s network starts to block UDP.`;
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
    return `${text} The first message took ${first.receivedAt - first.sentAt} ms ${ROUTE_PHRASES[first.route]}.`;
  }
  if (one.sentCount > 0) {
    return `B has received ${other.receivedMessages.length} of A’s ${one.sentCount} messages, and A has received ${one.receivedMessages.length} of B’s ${other.sentCount}.`;
  }
  const [a, b] = [
    formatDeviceKind(getDeviceKind(config.a)),
    formatDeviceKind(getDeviceKind(config.b)),
  ];
  return `A (${a}) and B (${b}) are connected to a relay.${config.hasPeerRelay ? ' Host C, near B, has one open port.' : ''}`;
}

export const pathEngine = engine({
  init: createInitialState,
  actions: {
    /** Advances the network to the next path event. */
    next: {
      refusal: (state) => (isFinished(state) ? 'All messages have been sent.' : null),
      label: () => 'Continue',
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
            return 'That host has no NAT or firewall.';
          return isUdpAllowed(state, side) === allowed
            ? `UDP is already ${allowed ? 'allowed' : 'blocked'}.`
            : null;
        },
        label: (_, { side, allowed }) =>
          `${allowed ? 'Allow' : 'Block'} UDP at ${formatPeer(side)}`,
        apply: (state, { side, allowed }) => ({
          state: { ...state, net: withUdp(state.net, side, allowed) },
          events: [{ kind: 'udp', side, allowed }],
        }),
      },
    ),
  },
  events: {
    message: [
      { when: ({ relayed }) => relayed, mark: ['a relayed message', 'soft'] },
      { when: ({ relayed }) => !relayed, mark: ['a direct message', 'fresh'] },
    ],
    died: { mark: ['a probe is dropped', 'danger'] },
    way: { mark: ['the path changes', 'accent'] },
    udp: { mark: ['the path changes', 'accent'] },
  },
  stepSizes: { message: 'Message' },
  caption,
  invariants: {
    'no message arrives before it was sent': (state) => {
      const { a, b } = getPeerStates(state);
      const early = [...a.receivedMessages, ...b.receivedMessages].find(
        ({ sentAt, receivedAt }) => receivedAt < sentAt,
      );
      return early
        ? `A message arrived at ${early.receivedAt} ms but was sent at ${early.sentAt} ms.`
        : null;
    },
  },
});

export type PathAction = ActionOf<typeof pathEngine.actions>;
