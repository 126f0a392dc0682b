import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { simulateConnection } from '../engine/connect.ts';
import { recommendForNetwork } from './network-remedies.ts';
import type { NetworkReport } from './network-report.ts';
import type { NetworkFindings, SourceProgram } from './observation.ts';
import { SEED } from './pair.ts';

const network = (program: SourceProgram, findings: NetworkFindings): NetworkReport => ({
  ...{ name: null, programs: new Set([program]), hasContradiction: false, sources: [], findings },
  candidates: null,
});
const HARD: NetworkFindings = { udp: true, mapping: 'address-and-port-dependent' };
const WAN = '100.72.18.5';

/** A network, how many recommendations the engine plays for it, and how many it cannot play. */
const NETWORKS: readonly (readonly [string, NetworkReport, played: number, unplayed: number])[] = [
  ['a hard router', network('tailscale', HARD), 4, 0],
  ['a hard router, and IPv6', network('tailscale', { ...HARD, ipv6: true }), 4, 0],
  ['a hard router of a browser', network('browser', HARD), 3, 0],
  ['a hard router of a console', network('console', { ...HARD, console: 'D' }), 2, 0],
  ['no UDP', network('tailscale', { udp: false }), 1, 0],
  ['a carrier’s NAT', network('router', { wan: WAN }), 2, 1],
  ['an easy carrier’s NAT', network('stun', { wan: WAN, mapping: 'endpoint-independent' }), 2, 1],
  ['a router behind another', network('router', { wan: '192.168.0.12' }), 0, 1],
  ['a console behind two routers', network('console', { doubleNat: true }), 0, 1],
  ['a strict console', network('console', { console: 'Strict' }), 1, 0],
  ['a browser without a relay', network('browser', { iceFailed: true }), 1, 0],
  ['a page to sign in on', network('tailscale', { captivePortal: true }), 0, 1],
  [
    'a port that was refused',
    network('router', { refused: { port: 27_015, client: '192.168.1.95' } }),
    ...([0, 1] as const),
  ],
  ['an easy router', network('stun', { udp: true, mapping: 'endpoint-independent' }), 0, 0],
];

test.each(NETWORKS)('%s: advice is played, or has its condition', (_, found, played, unplayed) => {
  const advice = runToEnd(recommendForNetwork(found, null));
  for (const recommendation of advice) {
    if (recommendation.simulation) {
      const { before, after } = recommendation.simulation;
      expect(simulateConnection(before, SEED).path ?? 'relayed', recommendation.text).toBe(
        'relayed',
      );
      const { connected, path } = simulateConnection(after, SEED);
      expect(connected).toBe(true);
      expect(before.relay && path === 'relayed', recommendation.text).toBe(false);
    } else expect(recommendation.text).toMatch(/\bif\b/i);
  }
  const count = advice.filter((recommendation) => recommendation.simulation).length;
  expect([count, advice.length - count]).toEqual([played, unplayed]);
});

test.each([
  ['tailscale', { udp: false }, /allow outbound UDP/],
  ['browser', { udp: false }, /allow outbound UDP/],
  ['tailscale', HARD, /Static Port/],
] as const)(
  'advice for %s with %o needs an easy peer only for a direct connection',
  (program, findings, remedy) => {
    const texts = runToEnd(recommendForNetwork(network(program, findings), null)).map(
      ({ text }) => text,
    );
    const conditional = texts.filter((text) => text.includes('(easy) NAT'));
    expect(conditional).toEqual([expect.stringMatching(remedy)]);
    // A relay works through any NAT, and a remedy's cost applies with any peer.
    expect(conditional[0]).not.toMatch(/relay/);
    expect(conditional[0]!.split('. ').at(-1)).toContain('direct connection');
  },
);
