import type { RandomState } from '#core/random.ts';
import type { AgentReaction } from '../agents/react.ts';
import { registerAgent } from '../agents/registry.ts';
import type { AgentEffect, AgentInput, Candidate } from '../agents/types.ts';
import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Packet } from '../net/types.ts';
import type { Route } from './types.ts';

/**
 * Peer that starts on a relay, probes for a direct path and a peer relay, migrates to the best one,
 * and falls back when it times out.
 */
export interface MigratingPeerConfig {
  readonly is: 'migrating-peer';
  readonly peer: string;
  readonly port: number;
  readonly stunServer: Endpoint;
  readonly relay: Endpoint;
  /** UDP endpoint of a peer relay; `null` without one. */
  readonly peerRelay: Endpoint | null;
  readonly messageIntervalMs: number;
  readonly messageCount: number;
  /** Interval of probes without a direct path; with one, `heartbeatIntervalMs` applies. */
  readonly probeIntervalMs: number;
  readonly heartbeatIntervalMs: number;
  /** Time without a packet after which the peer leaves a UDP path. */
  readonly pathTimeoutMs: number;
}

/** Times are in milliseconds. */
export interface ReceivedMessage {
  readonly sentAt: number;
  readonly receivedAt: number;
  readonly route: Route;
}

export interface MigratingPeerState {
  readonly is: 'migrating-peer';
  /** Server-reflexive candidate; `null` until the STUN server responds. */
  readonly reflexiveCandidate: Candidate | null;
  readonly remoteCandidates: readonly Candidate[];
  /** Remote endpoint of the direct path; `null` while relayed. */
  readonly directEndpoint: Endpoint | null;
  /** Time of the last packet on the direct path, in milliseconds. */
  readonly lastReceivedAt: number;
  /** Time of the last packet through the peer relay, in milliseconds; `null` without a live one. */
  readonly peerRelayReceivedAt: number | null;
  readonly sentCount: number;
  readonly receivedMessages: readonly ReceivedMessage[];
  /** Latest transaction ID, shared by the probes of one round. */
  readonly transaction: number;
}

export const initialMigratingPeerState: MigratingPeerState = {
  is: 'migrating-peer',
  reflexiveCandidate: null,
  remoteCandidates: [],
  directEndpoint: null,
  lastReceivedAt: 0,
  peerRelayReceivedAt: null,
  sentCount: 0,
  receivedMessages: [],
  transaction: 0,
};

interface PeerContext {
  readonly config: MigratingPeerConfig;
  readonly udp: Endpoint;
  /** Local endpoint of the relay connection. */
  readonly tcp: Endpoint;
}
interface AgentUpdate {
  readonly agent: MigratingPeerState;
  readonly effects: readonly AgentEffect[];
}

export function stepMigratingPeer(
  config: MigratingPeerConfig,
  ip: string,
  agent: MigratingPeerState,
  input: AgentInput,
  now: number,
  random: RandomState,
): AgentReaction<MigratingPeerState> {
  const self = { config, udp: { ip, port: config.port }, tcp: { ip, port: config.port + 1 } };
  return { random, ...handleInput(self, agent, input, now) };
}

function handleInput(
  self: PeerContext,
  agent: MigratingPeerState,
  input: AgentInput,
  now: number,
): AgentUpdate {
  switch (input.kind) {
    case 'start':
      return start(self, agent);
    case 'signal':
      return { agent: { ...agent, remoteCandidates: input.signal.candidates }, effects: [] };
    case 'packet':
      return handlePacket(self, agent, input.packet, now);
    case 'wake':
      return handleTimer(self, agent, input.timer, now);
  }
}

const send = (
  from: Endpoint,
  to: Endpoint,
  payload: Payload,
  protocol: 'udp' | 'tcp',
): AgentEffect => ({
  kind: 'send',
  from,
  to,
  payload,
  protocol,
  after: 0,
});

function start({ config, udp, tcp }: PeerContext, agent: MigratingPeerState): AgentUpdate {
  return {
    agent,
    effects: [
      send(tcp, config.relay, { is: 'syn' }, 'tcp'),
      send(udp, config.stunServer, { is: 'stun-request', transaction: 0 }, 'udp'),
      { kind: 'wake', timer: 'talk', after: config.messageIntervalMs },
      { kind: 'wake', timer: 'probe', after: config.probeIntervalMs },
    ],
  };
}

export function getRoute({ directEndpoint, peerRelayReceivedAt }: MigratingPeerState): Route {
  if (directEndpoint) return 'direct';
  return peerRelayReceivedAt === null ? 'relay' : 'peer-relay';
}

/** Removes the paths that have timed out. */
function expirePaths(
  { config }: PeerContext,
  agent: MigratingPeerState,
  now: number,
): MigratingPeerState {
  const isLive = (receivedAt: number | null) =>
    receivedAt !== null && now - receivedAt <= config.pathTimeoutMs;
  return {
    ...agent,
    directEndpoint: isLive(agent.lastReceivedAt) ? agent.directEndpoint : null,
    peerRelayReceivedAt: isLive(agent.peerRelayReceivedAt) ? agent.peerRelayReceivedAt : null,
  };
}

function sendMessage(
  { config, udp, tcp }: PeerContext,
  agent: MigratingPeerState,
  now: number,
): AgentEffect {
  const relayed: Payload = { is: 'relayed', peer: config.peer, sent: now };
  switch (getRoute(agent)) {
    case 'direct':
      return send(udp, agent.directEndpoint!, { is: 'data', sent: now }, 'udp');
    case 'peer-relay':
      return send(udp, config.peerRelay!, relayed, 'udp');
    case 'relay':
      return send(tcp, config.relay, relayed, 'tcp');
  }
}

function handleTimer(
  self: PeerContext,
  agent: MigratingPeerState,
  timer: string,
  now: number,
): AgentUpdate {
  const { config, udp } = self;
  const left = expirePaths(self, agent, now);
  const { directEndpoint } = left;
  if (timer === 'talk') {
    if (agent.sentCount >= config.messageCount) return { agent, effects: [] };
    const next: AgentEffect = { kind: 'wake', timer: 'talk', after: config.messageIntervalMs };
    return {
      agent: { ...left, sentCount: agent.sentCount + 1 },
      effects: [sendMessage(self, left, now), next],
    };
  }
  const targets = directEndpoint ? [directEndpoint] : agent.remoteCandidates;
  const transaction = agent.transaction + 1;
  const probes = targets.map(({ ip, port }) =>
    send(udp, { ip, port }, { is: 'probe', transaction }, 'udp'),
  );
  // A relayed packet without a send time binds the sender at the relay, and probes the other peer.
  if (config.peerRelay && !directEndpoint)
    probes.push(send(udp, config.peerRelay, { is: 'relayed', peer: config.peer }, 'udp'));
  const after = directEndpoint ? config.heartbeatIntervalMs : config.probeIntervalMs;
  const done = agent.sentCount >= config.messageCount;
  const next: AgentEffect[] = done ? [] : [{ kind: 'wake', timer: 'probe', after }];
  // Binding requests keep the reflexive candidate valid.
  const bindingRequests =
    directEndpoint || done
      ? []
      : [send(udp, config.stunServer, { is: 'stun-request', transaction }, 'udp')];
  return { agent: { ...left, transaction }, effects: [...probes, ...bindingRequests, ...next] };
}

function handlePacket(
  self: PeerContext,
  agent: MigratingPeerState,
  packet: Packet,
  now: number,
): AgentUpdate {
  const { payload, from, to } = packet;
  switch (payload.is) {
    case 'stun-answer':
      return signalCandidate(self, agent, { ...payload.mapped, kind: 'reflexive' });
    case 'probe': {
      const answer: Payload = {
        is: 'probe-answer',
        transaction: payload.transaction,
        mapped: from,
      };
      const lastReceivedAt =
        agent.directEndpoint && isSameEndpoint(agent.directEndpoint, from)
          ? now
          : agent.lastReceivedAt;
      return { agent: { ...agent, lastReceivedAt }, effects: [send(to, from, answer, 'udp')] };
    }
    case 'probe-answer':
      return { agent: { ...agent, directEndpoint: from, lastReceivedAt: now }, effects: [] };
    case 'data': {
      const isOnPath = agent.directEndpoint && isSameEndpoint(agent.directEndpoint, from);
      const refreshed = isOnPath ? { ...agent, lastReceivedAt: now } : agent;
      return recordMessage(refreshed, payload.sent, 'direct', now);
    }
    case 'relayed':
      return packet.protocol === 'udp'
        ? recordMessage({ ...agent, peerRelayReceivedAt: now }, payload.sent, 'peer-relay', now)
        : recordMessage(agent, payload.sent, 'relay', now);
    default:
      return { agent, effects: [] };
  }
}

/** Records a message; a packet without `sentAt` is a probe. */
function recordMessage(
  agent: MigratingPeerState,
  sentAt: number | undefined,
  route: Route,
  now: number,
): AgentUpdate {
  if (sentAt === undefined) return { agent, effects: [] };
  const receivedMessages = [...agent.receivedMessages, { sentAt, receivedAt: now, route }];
  return { agent: { ...agent, receivedMessages }, effects: [] };
}

/** Signals the reflexive candidate over the relay's channel if it has changed. */
function signalCandidate(
  { config }: PeerContext,
  agent: MigratingPeerState,
  reflexiveCandidate: Candidate,
): AgentUpdate {
  if (agent.reflexiveCandidate && isSameEndpoint(agent.reflexiveCandidate, reflexiveCandidate))
    return { agent, effects: [] };
  return {
    agent: { ...agent, reflexiveCandidate },
    effects: [
      {
        kind: 'signal',
        to: config.peer,
        signal: { candidates: [reflexiveCandidate], hard: false },
        after: SIGNALLING_DELAY_MS,
      },
    ],
  };
}

const SIGNALLING_DELAY_MS = 160;

registerAgent<MigratingPeerConfig, MigratingPeerState>(['migrating-peer'], {
  init: () => initialMigratingPeerState,
  react: (config, [ip], agent, input, now, random) =>
    stepMigratingPeer(config, ip!, agent, input, now, random),
});
