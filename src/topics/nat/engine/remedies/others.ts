import type { SlicedTask } from '../../../../lab/slices.ts';
import { connect } from '../connect.ts';
import { PLACES } from '../own/places.ts';
import type { PairConfig } from '../pair.ts';
import { isBetter } from './fix.ts';

/** Where the others are whom either peer reaches besides this one. */
const OTHERS = PLACES.filter(({ id }) => ['home', 'mobile-easy', 'server', 'office'].includes(id));

/** Whether both peers still reach everybody whom they reached before a change, and as well. */
export function* keepsOthers(
  before: PairConfig,
  after: PairConfig,
  seed: number,
): SlicedTask<void, boolean> {
  // Whoever uses IPv6 as well keeps IPv4 for the others.
  if (before.family !== after.family) return true;
  for (const other of ['a', 'b'] as const) {
    for (const { put } of OTHERS) {
      const [was, is] = [before, after].map((config) => connect(put(config, other), seed));
      if (isBetter(was!, is!)) return false;
      yield;
    }
  }
  return true;
}
