import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';

/** `GossipNodes` and `RetransmitMult` of `DefaultLANConfig` in memberlist 0.2.2. */
const TARGETS_PER_TICK = 3;
const RETRANSMIT_FACTOR = 4;

/** Number of times that a member sends one broadcast: `retransmitLimit` in `util.go`. */
export const getTransmitLimit = (members: number): number =>
  RETRANSMIT_FACTOR * Math.ceil(Math.log10(members + 1));

/**
 * Simulates broadcasts by the rules of `gossip` in memberlist's `state.go`, for four members or
 * more, and returns the fraction that miss a member. A member's targets do not depend on the time,
 * so each member plays all its ticks at once.
 */
export function simulateIncompleteShare(
  members: number,
  lossPercent: number,
  broadcasts: number,
): number {
  const random = xoroshiro128plus(1);
  function drawTargets(sender: number, count: number): readonly number[] {
    const targets: number[] = [];
    while (targets.length < count) {
      const target = uniformInt(random, 0, members - 1);
      if (target !== sender && !targets.includes(target)) targets.push(target);
    }
    return targets;
  }
  let incomplete = 0;
  for (let broadcast = 0; broadcast < broadcasts; broadcast++) {
    const informed = new Set([0]);
    // The iteration includes the members that are added during it.
    for (const sender of informed) {
      for (let left = getTransmitLimit(members); left > 0; left -= TARGETS_PER_TICK)
        for (const target of drawTargets(sender, Math.min(left, TARGETS_PER_TICK)))
          if (uniformInt(random, 0, 99) >= lossPercent) informed.add(target);
      if (informed.size === members) break;
    }
    incomplete += Number(informed.size < members);
  }
  return incomplete / broadcasts;
}
