import * as fc from 'fast-check';
import { CARRIER, CARRIER_HAIRPIN, type UpstreamDevices } from '../pair.ts';

/**
 * Arbitrary carrier NATs: none, one on either side, a shared one with or without hairpinning, or a
 * symmetric one.
 */
export const anyCarriers: fc.Arbitrary<UpstreamDevices> = fc.constantFrom<UpstreamDevices[]>(
  {},
  { a: CARRIER },
  { b: CARRIER },
  { shared: CARRIER },
  { shared: CARRIER_HAIRPIN },
  { a: CARRIER, b: { kind: 'symmetric' } },
);
