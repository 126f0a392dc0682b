import { drawInt, type RandomState } from '#core/random.ts';
import type { Endpoint } from '../net/address.ts';
import type { HolePuncherState } from './hole-puncher-state.ts';
import type { AgentReaction } from './react.ts';
import type { AgentEffect } from './types.ts';

/**
 * Birthday-paradox port guessing: the peer behind an endpoint-dependent NAT opens `sockets`
 * sockets, and the other probes up to `probes` random ports.
 */
export interface BirthdayProbingConfig {
  readonly sockets: number;
  readonly probes: number;
  /** Milliseconds between two probes. */
  readonly intervalMs: number;
}

/**
 * Range of guessed ports. It lacks 1024, one of the 64,512 ports that a NAT assigns: another range
 * would change the seeded guesses in released links.
 */
export const GUESSED_PORTS = { first: 1025, last: 65_535 } as const;
const FIRST_SOCKET_PORT = 50_000;

/** Sends one probe from each of many new sockets, so that each gets a NAT mapping. */
export function openSockets(
  { sockets, intervalMs }: BirthdayProbingConfig,
  own: Endpoint,
  agent: HolePuncherState,
): { readonly agent: HolePuncherState; readonly effects: readonly AgentEffect[] } {
  const [to] = agent.remoteDescription!.candidates;
  if (!to) return { agent, effects: [] };
  const ports = Array.from({ length: sockets }, (_, i) => FIRST_SOCKET_PORT + i);
  return {
    agent: { ...agent, extraPorts: ports },
    effects: ports.map((port, i) => ({
      kind: 'send',
      from: { ...own, port },
      to: { ip: to.ip, port: to.port },
      payload: { is: 'probe', transaction: 10_000 + i },
      protocol: 'udp',
      after: Math.floor((i * intervalMs) / 16),
    })),
  };
}

/** Probes one untried port and schedules the next guess, until the probe budget is spent. */
export function probeRandomPort(
  { probes, intervalMs }: BirthdayProbingConfig,
  own: Endpoint,
  agent: HolePuncherState,
  random: RandomState,
): AgentReaction<HolePuncherState> {
  const [at] = agent.remoteDescription!.candidates;
  if (!at || agent.guessedPorts.length >= probes) return { agent, effects: [], random };
  let [port, next] = drawInt(random, GUESSED_PORTS.first, GUESSED_PORTS.last);
  while (agent.guessedPorts.includes(port))
    [port, next] = drawInt(next, GUESSED_PORTS.first, GUESSED_PORTS.last);
  const payload = { is: 'probe', transaction: 20_000 + agent.guessedPorts.length } as const;
  const effects: AgentEffect[] = [
    { kind: 'send', from: own, to: { ip: at.ip, port }, payload, protocol: 'udp', after: 0 },
    { kind: 'wake', timer: 'guess', after: intervalMs },
  ];
  return {
    agent: { ...agent, guessedPorts: [...agent.guessedPorts, port] },
    effects,
    random: next,
  };
}
