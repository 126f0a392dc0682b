import type { NetEvent, NetState } from '../net/types.ts';
import type { TestId } from './tests.ts';
import type { DiscoveryConfig } from './topology.ts';

/** State of a behavior discovery run: one host, its device, and a STUN server. */
export interface DiscoveryState {
  readonly config: DiscoveryConfig;
  readonly seed: number;
  readonly net: NetState;
}

export type DiscoveryEvent =
  | NetEvent
  /** A test has ended with a response (`answered`) or a timeout (`silence`). */
  | { readonly kind: 'answered' | 'silence'; readonly test: TestId }
  | { readonly kind: 'verdict' };
