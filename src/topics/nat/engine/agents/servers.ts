import { type Endpoint, isSameEndpoint } from '../net/address.ts';
import type { Packet } from '../net/types.ts';
import { registerAgent } from './registry.ts';
import type { AgentEffect, AgentInput } from './types.ts';

export type ServerConfig =
  | {
      readonly is: 'stun-server';
      /** Alternate address and port (OTHER-ADDRESS). RFC 5780 §6. */
      readonly other: Endpoint;
      /** Whether the server ignores CHANGE-REQUEST. */
      readonly ignoresChange?: boolean;
    }
  /** Relay that forwards between clients, over connections that they opened. */
  | { readonly is: 'relay' }
  /** Sink that discards all packets. */
  | { readonly is: 'silent' };

export interface ServerState {
  readonly is: 'server';
  /** Source endpoint of each relay client, by host ID. */
  readonly clients: Readonly<Record<string, Endpoint>>;
}

export const initialServerState: ServerState = { is: 'server', clients: {} };

/** Handles one input of a STUN server, relay or sink, deterministically. */
export function stepServer(
  config: ServerConfig,
  agent: ServerState,
  input: AgentInput,
): { readonly agent: ServerState; readonly effects: readonly AgentEffect[] } {
  if (input.kind !== 'packet') return { agent, effects: [] };
  const { packet } = input;
  if (config.is === 'stun-server')
    return { agent, effects: respondToBindingRequest(config, packet) };
  if (config.is === 'relay') return relayPacket(agent, packet);
  return { agent, effects: [] };
}

/** Sends a Binding response to the request's source. RFC 8489 §6.3.1. */
function respondToBindingRequest(
  { other, ignoresChange }: Extract<ServerConfig, { is: 'stun-server' }>,
  { from, to, payload, protocol }: Packet,
): readonly AgentEffect[] {
  if (payload.is !== 'stun-request') return [];
  const { transaction } = payload;
  const change = ignoresChange ? undefined : payload.change;
  const answerFrom = {
    ip: change?.ip ? other.ip : to.ip,
    port: change?.port ? other.port : to.port,
  };
  return [
    {
      kind: 'send',
      from: answerFrom,
      to: from,
      payload: { is: 'stun-answer', transaction, mapped: from, other },
      protocol,
      after: 0,
    },
  ];
}

function relayPacket(
  agent: ServerState,
  packet: Packet,
): { readonly agent: ServerState; readonly effects: readonly AgentEffect[] } {
  const { by, from, to, payload, protocol } = packet;
  const known = agent.clients[by];
  const clients =
    known && isSameEndpoint(known, from) ? agent.clients : { ...agent.clients, [by]: from };
  const target = payload.is === 'relayed' ? clients[payload.peer] : undefined;
  const effects: AgentEffect[] = target
    ? [{ kind: 'send', from: to, to: target, payload, protocol, after: 0 }]
    : [];
  return { agent: { ...agent, clients }, effects };
}

registerAgent<ServerConfig, ServerState>(['stun-server', 'relay', 'silent'], {
  init: () => initialServerState,
  react: (config, _, agent, input, _now, random) => ({
    random,
    ...stepServer(config, agent, input),
  }),
});
