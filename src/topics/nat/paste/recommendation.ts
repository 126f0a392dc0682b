import type { SlicedTask } from '#core/slices.ts';
import { simulateConnection } from '../engine/connect.ts';
import type { PairConfig } from '../engine/pair.ts';
import { isBetter } from '../engine/remedies/evaluate.ts';
import { preservesOtherConnections } from '../engine/remedies/other-peers.ts';
import { SEED } from './pair.ts';

/** Advice for the reader, with the configurations that verified it. */
export interface Recommendation {
  readonly text: string;
  /** `null` if the advice cannot be simulated; `text` then states its condition. */
  readonly simulation: { readonly before: PairConfig; readonly after: PairConfig } | null;
}

export const recommendUnverified = (text: string): Recommendation => ({ text, simulation: null });

/**
 * Returns one recommendation if the change improves the pair without degrading other connections;
 * otherwise none.
 */
export function* recommendIfEffective(
  text: string,
  before: PairConfig,
  after: PairConfig | null,
): SlicedTask<void, readonly Recommendation[]> {
  if (!after || !isBetter(simulateConnection(after, SEED), simulateConnection(before, SEED)))
    return [];
  yield;
  return (yield* preservesOtherConnections(before, after, SEED))
    ? [{ text, simulation: { before, after } }]
    : [];
}
