import type { RandomState } from '#core/random.ts';
import { formatEndpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Packet } from '../net/types.ts';
import { openSockets, probeRandomPort } from './birthday-probing.ts';
import {
  finishGathering,
  handleBindingResponse,
  handleGatewayAnnouncement,
  handlePortMappingResponse,
  sendBindingRequests,
  startGathering,
  startProbing,
} from './gathering.ts';
import {
  type AgentUpdate,
  createSendEffect,
  type HolePuncherConfig,
  type HolePuncherState,
  initialPuncherState,
  type PeerContext,
  type PeerPath,
  sendToRelay,
} from './hole-puncher-state.ts';
import * as idling from './idling.ts';
import { MANUAL_TRANSACTION, stepManualPeer, updateReflexiveCandidate } from './manual-peer.ts';
import { isFromSignalledCandidate, respondToProbe } from './probes.ts';
import type { AgentReaction } from './react.ts';
import { registerAgent } from './registry.ts';
import type { AgentEffect, AgentInput, Signal } from './types.ts';

/** Time to wait for a response after the last probe. */
const FINAL_WAIT_MS = 1000;

export function stepHolePuncher(
  config: HolePuncherConfig,
  ip: string,
  agent: HolePuncherState,
  input: AgentInput,
  now: number,
  random: RandomState,
): AgentReaction<HolePuncherState> {
  const self: PeerContext = { config, localEndpoint: { ip, port: config.port } };
  if (config.isManual) return { random, ...stepManualPeer(self, agent, input) };
  switch (input.kind) {
    case 'start':
      return {
        agent,
        effects: [{ kind: 'wake', timer: 'start', after: config.startDelayMs }],
        random,
      };
    case 'signal':
      return { random, ...handleSignal(self, agent, input.signal) };
    case 'packet':
      return { random, ...handlePacket(self, agent, input.packet, now) };
    case 'wake':
      return handleTimer(self, agent, input.timer, now, random);
  }
}

function handleSignal(self: PeerContext, agent: HolePuncherState, signal: Signal): AgentUpdate {
  const updated = { ...agent, remoteDescription: signal };
  return agent.phase === 'gathered'
    ? startProbing(self, updated, 0)
    : { agent: updated, effects: [] };
}

function handleTimer(
  self: PeerContext,
  agent: HolePuncherState,
  timer: string,
  now: number,
  random: RandomState,
): AgentReaction<HolePuncherState> {
  if (timer === 'start') return { random, ...startGathering(self, agent) };
  if (timer === 'gathered') {
    const late = agent.phase === 'gathering';
    return { random, ...(late ? finishGathering(self, agent) : { agent, effects: [] }) };
  }
  if (timer === 'no-gateway') {
    const silent = agent.phase === 'gathering' && agent.epoch === null;
    return { random, ...(silent ? sendBindingRequests(self, agent) : { agent, effects: [] }) };
  }
  if (agent.idleSince !== null)
    return { random, ...idling.handleIdleTimer(self, agent, timer, now) };
  if (agent.phase !== 'probing') return { agent, effects: [], random };
  if (timer === 'probe') return { random, ...sendProbeRound(self, agent) };
  if (timer === 'guess') {
    return probeRandomPort(self.config.birthday!, self.localEndpoint, agent, random);
  }
  return { random, ...giveUp(self, agent) };
}

/** Sends one probe to each remote candidate. */
function sendProbeRound(self: PeerContext, agent: HolePuncherState): AgentUpdate {
  const { config, localEndpoint } = self;
  const { candidates, hard } = agent.remoteDescription!;
  const round = agent.round + 1;
  const short = config.usesLowTtlFirst && round === 1;
  const effects: AgentEffect[] = candidates.map((to, i) => ({
    ...createSendEffect(
      localEndpoint,
      { ip: to.ip, port: to.port },
      { is: 'probe', transaction: 100 * round + i },
      config.protocol,
    ),
    ...(short ? { short } : {}),
  }));
  const last = round >= config.rounds;
  effects.push({
    kind: 'wake',
    timer: last ? 'give-up' : 'probe',
    after: last ? FINAL_WAIT_MS : config.interval,
  });
  const probed = { ...agent, round };
  if (!config.birthday || round > 1 || agent.mappingVaries === hard)
    return { agent: probed, effects };
  // Exactly one NAT is endpoint-dependent: its peer opens many sockets, and the other guesses
  // ports.
  if (!agent.mappingVaries) {
    effects.push({ kind: 'wake', timer: 'guess', after: config.birthday.intervalMs });
    return { agent: probed, effects };
  }
  const opened = openSockets(config.birthday, localEndpoint, probed);
  return { agent: opened.agent, effects: [...effects, ...opened.effects] };
}

function handlePacket(
  self: PeerContext,
  agent: HolePuncherState,
  packet: Packet,
  now: number,
): AgentUpdate {
  const { payload } = packet;
  const unchanged = { agent, effects: [] };
  if (payload.is === 'port-announce')
    return handleGatewayAnnouncement(self, agent, payload.epoch, now);
  if (payload.is === 'relayed') return handleData(self, agent, packet, now);
  if (packet.to.port !== self.localEndpoint.port && !agent.extraPorts.includes(packet.to.port))
    return unchanged;
  if (
    self.config.ignoresUnknownSources &&
    isFromPeer(payload) &&
    !isFromSignalledCandidate(agent, packet)
  ) {
    const text = `the program at ${packet.to.ip} ignores ${formatEndpoint(packet.from)}, because that address was not signalled`;
    return { agent, effects: [{ kind: 'note', text }] };
  }
  switch (payload.is) {
    case 'stun-answer':
      if (payload.transaction === MANUAL_TRANSACTION && agent.phase !== 'gathering')
        return updateReflexiveCandidate(self, agent, payload.mapped);
      return handleBindingResponse(self, agent, { ...payload.mapped, kind: 'reflexive' });
    case 'port-answer':
      return handlePortMappingResponse(
        self,
        { ...agent, epoch: { epoch: payload.epoch, at: now / 1000 } },
        payload,
      );
    case 'probe':
      return respondToProbe(agent, packet);
    case 'probe-answer':
      return handleProbeResponse(self, agent, packet, now);
    case 'data':
      // Only the test packet after the pause has a timestamp.
      if (payload.sent !== undefined)
        return { agent: { ...agent, afterPause: 'heard' }, effects: [] };
      return handleData(self, agent, packet, now);
    default:
      return unchanged;
  }
}

const isFromPeer = ({ is }: Payload): boolean => ['probe', 'probe-answer', 'data'].includes(is);

function handleProbeResponse(
  self: PeerContext,
  agent: HolePuncherState,
  packet: Packet,
  now: number,
): AgentUpdate {
  if (agent.phase === 'connected') return { agent, effects: [] };
  const path = {
    from: packet.to,
    to: packet.from,
    learned: !isFromSignalledCandidate(agent, packet),
    relayed: false,
  };
  const update = idling.startIdlePhase(self, { ...agent, phase: 'connected', path }, now);
  const data = createSendEffect(path.from, path.to, { is: 'data' }, self.config.protocol);
  return { agent: update.agent, effects: [data, ...update.effects] };
}

/** Marks the agent as connected on the first data packet. */
function handleData(
  self: PeerContext,
  agent: HolePuncherState,
  packet: Packet,
  now: number,
): AgentUpdate {
  if (agent.firstDataAt !== null) return { agent, effects: [] };
  const relayed = packet.payload.is === 'relayed';
  const learned = !relayed && !isFromSignalledCandidate(agent, packet);
  const path: PeerPath = agent.path ?? { from: packet.to, to: packet.from, learned, relayed };
  return idling.startIdlePhase(self, { ...agent, phase: 'connected', path, firstDataAt: now }, now);
}

/** Falls back to the relay after all probes have failed. */
function giveUp(self: PeerContext, agent: HolePuncherState): AgentUpdate {
  const payload: Payload = { is: 'relayed', peer: self.config.peer };
  return { agent: { ...agent, phase: 'given-up' }, effects: sendToRelay(self, payload) };
}

registerAgent<HolePuncherConfig, HolePuncherState>(['puncher'], {
  init: () => initialPuncherState,
  react: (config, [ip], agent, input, now, random) =>
    stepHolePuncher(config, ip!, agent, input, now, random),
});
