import {
  type AgentUpdate,
  createSendEffect,
  type HolePuncherState,
  type PeerContext,
} from './hole-puncher-state.ts';
import type { AgentEffect } from './types.ts';

/** Idle phase of a connected hole puncher, which tests whether NAT mappings survive silence. */

/** Starts the idle timers once, if an idle phase is configured and the path is not relayed. */
export function startIdlePhase(
  { config }: PeerContext,
  agent: HolePuncherState,
  now: number,
): AgentUpdate {
  const { idle } = config;
  if (!idle || agent.idleSince !== null || !agent.path || agent.path.relayed) {
    return { agent, effects: [] };
  }
  const effects: AgentEffect[] = [];
  if (idle.keepalive) effects.push({ kind: 'wake', timer: 'keepalive', after: idle.keepalive });
  if (idle.sendsAfterPause) effects.push({ kind: 'wake', timer: 'speak', after: idle.pause });
  const afterPause = idle.sendsAfterPause ? null : ('awaited' as const);
  return { agent: { ...agent, idleSince: now, afterPause }, effects };
}

/** Sends a keepalive (RFC 8445 §11), or the data packet that ends the pause. */
export function handleIdleTimer(
  { config }: PeerContext,
  agent: HolePuncherState,
  timer: string,
  now: number,
): AgentUpdate {
  const { idle } = config;
  const { path, idleSince } = agent;
  // Timers from the probing phase may still fire.
  const due = timer === 'speak' || timer === 'keepalive';
  if (!due || !idle || !path || idleSince === null) return { agent, effects: [] };
  if (timer === 'speak') {
    const payload = { is: 'data', sent: now } as const;
    return { agent, effects: [createSendEffect(path.from, path.to, payload, config.protocol)] };
  }
  const sent = createSendEffect(path.from, path.to, { is: 'keepalive' }, config.protocol);
  const again = { kind: 'wake', timer, after: idle.keepalive! } as const;
  // No keepalives are needed after the pause.
  const more = now + idle.keepalive! <= idleSince + idle.pause;
  return { agent, effects: more ? [sent, again] : [sent] };
}
