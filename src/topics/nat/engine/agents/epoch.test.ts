import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { hasGatewayRebooted } from './epoch.ts';

const SEED = 6888;

describe('NAT-PMP §3.6: a gateway that has lost its table', () => {
  const at = (epoch: number, seconds: number) => ({ epoch, at: seconds });
  test('is seen by a count that is more than two seconds behind 7/8 of the time', () => {
    expect(hasGatewayRebooted(at(1000, 0), at(1800, 800))).toBe(false);
    expect(hasGatewayRebooted(at(1000, 0), at(1698, 800))).toBe(false);
    expect(hasGatewayRebooted(at(1000, 0), at(1697, 800))).toBe(true);
    expect(hasGatewayRebooted(at(1000, 0), at(0, 1))).toBe(true);
  });
  test('is not seen where it counts too fast, or has caught up', () => {
    expect(hasGatewayRebooted(at(10, 0), at(5000, 5))).toBe(false);
    expect(hasGatewayRebooted(at(3, 0), at(2, 1))).toBe(false);
  });
  test(`a clock that is slow by an eighth or less raises no alarm (${SEED})`, async () => {
    await fc.assert(
      fc.property(
        fc.nat(1_000_000),
        fc.nat(1_000_000),
        fc.double({ min: 7 / 8, max: 1.2, noNaN: true }),
        (epoch, elapsed, rate) => {
          const next = at(Math.floor(epoch + elapsed * rate), elapsed);
          expect(hasGatewayRebooted(at(epoch, 0), next)).toBe(false);
        },
      ),
      { numRuns: 1000, seed: SEED },
    );
  });
  test(`after a restart the count begins at zero, and a longer run before it is always noticed (${SEED})`, async () => {
    await fc.assert(
      fc.property(fc.nat(100_000), fc.nat(100_000), fc.nat(100), (epoch, elapsed, share) => {
        const since = Math.floor((elapsed * share) / 100);
        // The previous uptime must exceed the tolerance for a slow clock.
        fc.pre(epoch > elapsed / 8 + 3);
        expect(hasGatewayRebooted(at(epoch, 0), at(since, elapsed))).toBe(true);
      }),
      { numRuns: 1000, seed: SEED },
    );
  });
});
