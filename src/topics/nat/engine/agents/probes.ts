import { isSameEndpoint } from '../net/address.ts';
import type { Payload } from '../net/payloads.ts';
import type { Packet } from '../net/types.ts';
import { type AgentUpdate, createSendEffect, type HolePuncherState } from './hole-puncher-state.ts';

export const isFromSignalledCandidate = (
  { remoteDescription }: HolePuncherState,
  { from }: Packet,
): boolean => remoteDescription?.candidates.some((c) => isSameEndpoint(c, from)) ?? false;

/** Responds to the probe's source, which need not be a signalled candidate. */
export function respondToProbe(agent: HolePuncherState, packet: Packet): AgentUpdate {
  const payload = packet.payload as Extract<Payload, { is: 'probe' }>;
  const reply: Payload = {
    is: 'probe-answer',
    transaction: payload.transaction,
    mapped: packet.from,
  };
  return {
    agent: { ...agent, firstProbeAdmissions: agent.firstProbeAdmissions ?? packet.entered },
    effects: [createSendEffect(packet.to, packet.from, reply, packet.protocol)],
  };
}
