import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import { hasGatewayRebooted } from './epoch.ts';
import {
  type AgentUpdate,
  createSendEffect,
  type HolePuncherState,
  type PeerContext,
  sendToRelay,
} from './hole-puncher-state.ts';
import type { AgentEffect, Candidate } from './types.ts';

/** Candidate gathering of the hole-punching agent. */

const GATHERING_TIMEOUT_MS = 1600;
/** Time to wait for a port mapping before querying the STUN servers. RFC 6886 §3.1. */
const GATEWAY_TIMEOUT_MS = 250;
/** Requested lifetime. RFC 6886 §3.3. */
const MAPPING_LIFETIME_SECONDS = 7200;

/**
 * Starts gathering. A port mapping, if configured, is requested before anything else uses the port.
 */
export function startGathering(self: PeerContext, agent: HolePuncherState): AgentUpdate {
  const { config } = self;
  const effects: AgentEffect[] = [
    { kind: 'wake', timer: 'gathered', after: GATHERING_TIMEOUT_MS },
    ...sendToRelay(self, { is: 'syn' }),
  ];
  if (!config.gateway) {
    const update = sendBindingRequests(self, agent);
    return { agent: update.agent, effects: [...effects, ...update.effects] };
  }
  effects.push({ kind: 'wake', timer: 'no-gateway', after: GATEWAY_TIMEOUT_MS });
  return { agent, effects: [...effects, ...requestPort(self)] };
}

function requestPort({ config, localEndpoint }: PeerContext): readonly AgentEffect[] {
  if (!config.gateway) return [];
  const { protocol } = config;
  const request = {
    is: 'port-request',
    protocol,
    inside: localEndpoint.port,
    lifetime: MAPPING_LIFETIME_SECONDS,
  } as const;
  return [createSendEffect(localEndpoint, config.gateway, request)];
}

/** Queries all STUN servers at once from the main socket. */
export function sendBindingRequests(
  { config, localEndpoint }: PeerContext,
  agent: HolePuncherState,
): AgentUpdate {
  return {
    agent: { ...agent, pendingStunRequests: config.stunServers.length },
    effects: config.stunServers.map((to, i) =>
      createSendEffect(localEndpoint, to, { is: 'stun-request', transaction: i }, config.protocol),
    ),
  };
}

/** Signals the candidates to the peer, and starts probing if the peer's have arrived. */
export function finishGathering(self: PeerContext, agent: HolePuncherState): AgentUpdate {
  const { config } = self;
  const ready = { ...agent, phase: 'gathered' as const };
  // Probing waits for the signalling delay, so that neither peer starts before both have
  // candidates.
  const probing = ready.remoteDescription
    ? startProbing(self, ready, config.signallingDelayMs)
    : { agent: ready, effects: [] };
  return { agent: probing.agent, effects: [signalCandidates(self, agent), ...probing.effects] };
}

export function signalCandidates(
  { config, localEndpoint }: PeerContext,
  { candidates, mappingVaries }: HolePuncherState,
): AgentEffect {
  // Without a NAT the host candidate equals the reflexive one.
  const omitsHost = !config.offersHost || candidates.some((c) => isSameEndpoint(c, localEndpoint));
  const offered: readonly Candidate[] = omitsHost
    ? candidates
    : [...candidates, { ...localEndpoint, kind: 'host' }];
  return {
    kind: 'signal',
    to: config.peer,
    signal: { candidates: offered, hard: mappingVaries },
    after: config.signallingDelayMs,
  };
}

/** Schedules the first probe, `after` milliseconds plus the configured delay from now. */
export function startProbing(
  { config }: PeerContext,
  agent: HolePuncherState,
  after: number,
): AgentUpdate {
  return {
    agent: { ...agent, phase: 'probing' },
    effects: [{ kind: 'wake', timer: 'probe', after: after + config.probeDelayMs }],
  };
}

/** Adds the mapped candidate, then queries the STUN servers or, after gathering, signals again. */
export function handlePortMappingResponse(
  self: PeerContext,
  agent: HolePuncherState,
  { outside }: Extract<Payload, { is: 'port-answer' }>,
): AgentUpdate {
  const mapped: Candidate[] = outside ? [{ ...outside, kind: 'mapped' }] : [];
  // An earlier mapped candidate is obsolete.
  const others = agent.candidates.filter(({ kind }) => kind !== 'mapped');
  const updated = { ...agent, candidates: [...others, ...mapped] };
  if (agent.phase === 'gathering') return sendBindingRequests(self, updated);
  return { agent: updated, effects: [signalCandidates(self, updated)] };
}

/** Requests the port mapping again if the announced epoch shows a gateway restart. */
export function handleGatewayAnnouncement(
  self: PeerContext,
  agent: HolePuncherState,
  epoch: number,
  now: number,
): AgentUpdate {
  const sample = { epoch, at: now / 1000 };
  if (!agent.epoch || !hasGatewayRebooted(agent.epoch, sample)) return { agent, effects: [] };
  return { agent: { ...agent, epoch: sample }, effects: requestPort(self) };
}

/** Returns the candidate of a manually forwarded port, which STUN cannot discover. */
const getForwardedCandidates = (
  { config }: PeerContext,
  { ip, port }: Endpoint,
): readonly Candidate[] =>
  config.hasPortForward && port !== config.port ? [{ ip, port: config.port, kind: 'mapped' }] : [];

/** Records a server-reflexive candidate; the last response finishes gathering. */
export function handleBindingResponse(
  self: PeerContext,
  agent: HolePuncherState,
  reflexive: Candidate,
): AgentUpdate {
  if (agent.phase !== 'gathering') return { agent, effects: [] };
  const { candidates } = agent;
  const other = candidates.find(({ kind }) => kind === 'reflexive');
  const mappingVaries = agent.mappingVaries || (!!other && !isSameEndpoint(other, reflexive));
  const known = other || candidates.some((c) => isSameEndpoint(c, reflexive));
  const updated: HolePuncherState = {
    ...agent,
    pendingStunRequests: agent.pendingStunRequests - 1,
    mappingVaries,
    // If two responses differ the first is kept: neither predicts the port better.
    candidates: known
      ? candidates
      : [...candidates, reflexive, ...getForwardedCandidates(self, reflexive)],
  };
  return updated.pendingStunRequests === 0
    ? finishGathering(self, updated)
    : { agent: updated, effects: [] };
}
