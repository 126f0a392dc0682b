import { formatEndpoint } from '../../engine/net/address.ts';
import type { NetState } from '../../engine/net/types.ts';

/** Returns the public address that a host has learned from the STUN server; `null` before that. */
export function getStunResult({ agents }: NetState, host: string): string | null {
  const agent = agents[host];
  const found =
    agent?.is === 'puncher' && agent.candidates.find(({ kind }) => kind === 'reflexive');
  return found ? formatEndpoint(found) : null;
}
