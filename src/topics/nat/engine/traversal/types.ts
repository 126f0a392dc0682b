import type { NetEvent, NetState } from '../net/types.ts';
import type { PairConfig } from '../pair.ts';

/** Configuration of the interactive, packet-by-packet simulation of two peers. */
export interface TraversalConfig extends PairConfig {
  /** Simulated time limit, in milliseconds. */
  readonly until: number;
}

export interface TraversalState {
  readonly config: TraversalConfig;
  readonly seed: number;
  readonly net: NetState;
  /** The last packet that was dropped, for the verdict. */
  readonly lastDrop: Extract<NetEvent, { kind: 'drop' }> | null;
}
