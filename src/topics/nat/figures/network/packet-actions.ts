import type { TraversalAction } from '../../engine/traversal/engine.ts';

/** Delay that is longer than any transit time, so that other packets overtake. */
const DELAY_MS = 1000;

export interface PacketAction {
  readonly label: string;
  readonly action: TraversalAction;
}

/** Lists what the network can do to the in-flight packet with this key. */
export const listPacketActions = (packet: string): readonly PacketAction[] => [
  { label: 'Drop', action: { type: 'drop', packet } },
  { label: 'Delay', action: { type: 'delay', packet, by: DELAY_MS } },
  { label: 'Duplicate', action: { type: 'duplicate', packet } },
];
