import type { Endpoint } from '../net/address.ts';
import { registerAgent } from './registry.ts';

/** Host that sends one STUN Binding request, which creates a mapping, and ignores the response. */
export interface StunClientConfig {
  readonly is: 'stun-client';
  readonly port: number;
  readonly server: Endpoint;
  /** Milliseconds from the start. */
  readonly sendAt: number;
}

export interface StunClientState {
  readonly is: 'stun-client';
}

registerAgent<StunClientConfig, StunClientState>(['stun-client'], {
  init: () => ({ is: 'stun-client' }),
  react: (config, [ip], agent, input, _now, random) => {
    if (input.kind !== 'start') return { agent, effects: [], random };
    const request = {
      kind: 'send',
      from: { ip: ip!, port: config.port },
      to: config.server,
      payload: { is: 'stun-request', transaction: 0 },
      protocol: 'udp',
      after: config.sendAt,
    } as const;
    return { agent, effects: [request], random };
  },
});
