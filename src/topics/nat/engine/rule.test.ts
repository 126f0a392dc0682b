import { describe, expect, test } from 'vitest';
import { simulateConnection } from './connect.ts';
import type { EndpointDependence, PortAllocation } from './net/types.ts';
import { DEFAULT_PAIR } from './pair.ts';

/**
 * Rule of thumb: peers connect if one has endpoint-independent mapping, and either filters by
 * address at most or faces endpoint-independent mapping too. The engine does not use the rule;
 * these tests compare it with the simulation.
 */
interface Axes {
  readonly mapping: EndpointDependence;
  readonly filtering: EndpointDependence;
}
const DEPENDENCES = [
  'endpoint-independent',
  'address-dependent',
  'address-and-port-dependent',
] as const;
const PORTS: readonly PortAllocation[] = ['random', 'sequential'];
/** With these every destination sees the port inside, whatever the mapping depends on. */
const KEPT: readonly PortAllocation[] = ['preserve', 'static', 'linux'];
const ALL: readonly Axes[] = DEPENDENCES.flatMap((mapping) =>
  DEPENDENCES.map((filtering) => ({ mapping, filtering })),
);

const easy = ({ mapping }: Axes): boolean => mapping === 'endpoint-independent';
const reaches = (x: Axes, y: Axes): boolean =>
  easy(y) && (y.filtering !== 'address-and-port-dependent' || easy(x));
const rule = (x: Axes, y: Axes): boolean => reaches(x, y) || reaches(y, x);

/** Whether endpoint-dependent mapping is combined with endpoint-independent filtering. */
const odd = (axes: Axes): boolean => !easy(axes) && axes.filtering === 'endpoint-independent';

const meets = (a: Axes, b: Axes, ports: PortAllocation): boolean =>
  simulateConnection(
    { ...DEFAULT_PAIR, rules: { a: { ...a, ports }, b: { ...b, ports } }, relay: true },
    9,
  ).path !== 'relayed';

describe('the rule and the packets', () => {
  for (const ports of KEPT) {
    test(`agree where both sides keep the port, with ${ports} ports`, () => {
      const kept = ({ filtering }: Axes): Axes => ({ mapping: 'endpoint-independent', filtering });
      for (const a of ALL) {
        for (const b of ALL) {
          expect(meets(a, b, ports), JSON.stringify([a, b])).toBe(rule(kept(a), kept(b)));
        }
      }
    });
  }
  for (const ports of PORTS) {
    test(`agree on every mapping and filter without odd mixes, with ${ports} ports`, () => {
      let checked = 0;
      for (const a of ALL.filter((axes) => !odd(axes))) {
        for (const b of ALL.filter((axes) => !odd(axes))) {
          expect(meets(a, b, ports), JSON.stringify([a, b])).toBe(rule(a, b));
          checked += 1;
        }
      }
      expect(checked).toBe(49);
    });
    test(`part on odd mixes, whose STUN port stays open to all, with ${ports} ports`, () => {
      const strict = 'address-and-port-dependent';
      let parted = 0;
      for (const a of ALL) {
        for (const b of ALL) {
          if (!odd(a) && !odd(b)) continue;
          const met = meets(a, b, ports);
          // The odd side is reached at the port that STUN saw, and answers to what it saw.
          const reached = (x: Axes, y: Axes) => odd(y) && x.filtering !== strict;
          expect(met, JSON.stringify([a, b])).toBe(rule(a, b) || reached(a, b) || reached(b, a));
          if (met !== rule(a, b)) parted += 1;
        }
      }
      expect(parted).toBe(12);
    });
  }
});
