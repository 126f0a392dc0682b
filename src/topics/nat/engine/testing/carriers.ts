import fc from 'fast-check';
import { CARRIER, CARRIER_HAIRPIN, type UpstreamDevices } from '../pair.ts';

/** None, one on either side, one in front of both with or without hairpin, or a hard one. */
export const anyCarriers: fc.Arbitrary<UpstreamDevices> = fc.constantFrom<UpstreamDevices[]>(
  {},
  { a: CARRIER },
  { b: CARRIER },
  { shared: CARRIER },
  { shared: CARRIER_HAIRPIN },
  { a: CARRIER, b: { kind: 'symmetric' } },
);
