import type { SlicedTask } from '#core/slices.ts';
import { simulateConnection } from '../connect.ts';
import { HOST_LOCATIONS } from '../custom-network/locations.ts';
import type { PairConfig } from '../pair.ts';
import { isBetter } from './evaluate.ts';

const OTHER_PEER_LOCATIONS = HOST_LOCATIONS.filter(({ id }) =>
  ['home', 'mobile-easy', 'server', 'office'].includes(id),
);

/** Whether a change leaves both peers' connections to typical third parties at least as good. */
export function* preservesOtherConnections(
  before: PairConfig,
  after: PairConfig,
  seed: number,
): SlicedTask<void, boolean> {
  // A dual-stack host keeps IPv4 for other peers.
  if (before.family !== after.family) return true;
  for (const other of ['a', 'b'] as const) {
    for (const { applyTo } of OTHER_PEER_LOCATIONS) {
      const [was, is] = [before, after].map((config) =>
        simulateConnection(applyTo(config, other), seed),
      );
      if (isBetter(was!, is!)) return false;
      yield;
    }
  }
  return true;
}
