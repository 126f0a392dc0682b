import { describe, expect, test } from 'vitest';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../custom-network/locations.ts';
import { CARRIER, DEFAULT_PAIR, type PairConfig, STUN } from '../pair.ts';
import { evaluateRemedies, type RemedyResult } from './evaluate.ts';

const evaluate = (more: Partial<PairConfig>) =>
  evaluateRemedies({ ...DEFAULT_PAIR, relay: true, ...more }, 7);
/** Lists the effective remedies in order, as “static-port a”. */
const works = (more: Partial<PairConfig>): readonly string[] =>
  evaluate(more).works.map(({ remedy, side }) => (side ? `${remedy} ${side}` : remedy));

describe('remedies that users report as effective', () => {
  test('pfSense as delivered: a static port, or an endpoint-independent mapping', () => {
    // tailscale/tailscale#864, #18035.
    const found = works({ a: 'symmetric' });
    expect(found).toContain('static-port a');
    expect(found).toContain('endpoint-independent a');
    expect(found).toContain('ask a');
    expect(found).toContain('forward a');
    expect(found).toContain('ipv6');
  });
  test('two of them: one alone is not enough for a static port', () => {
    const found = works({ a: 'symmetric', b: 'symmetric' });
    expect(found).toContain('static-port both');
    expect(found).not.toContain('static-port a');
    expect(found).toContain('forward a');
  });
  test('a router that takes early packets: drop them, or send the first one with a low TTL', () => {
    // ntop/n2n#115, dolphin-emu/dolphin#11382.
    const early = { a: 'linux-open', b: 'linux', waits: { a: 100, b: 0 } } as const;
    expect(works(early)[0]).toBe('low-ttl');
    expect(works(early)).toContain('drop-early a');
  });
  test('a container on a server: its host’s own network', () => {
    const container = { a: 'none', containers: ['a'], waits: { a: 100, b: 0 } } as const;
    expect(works(container)).toContain('host-network a');
  });
  test('two machines on one port behind a static one: another port', () => {
    // tailscale/tailscale#3105.
    const home = { a: 'symmetric', rules: { a: { ports: 'static' } }, neighbour: STUN } as const;
    expect(works(home)[0]).toBe('other-port a');
  });
  test('silent after a pause: a keepalive, or a port at the listener that is always open', () => {
    // firezone/firezone#9570.
    expect(works({ pause: 300_000 })).toEqual(['keepalive', 'ask b', 'forward b']);
  });
  test('UDP blocked, and a relay that speaks nothing else: TURN over TCP', () => {
    const found = works({ a: 'udp-blocked', relayOver: 'udp' });
    expect(found).toEqual(['let-udp-out a', 'turn-tcp']);
  });
  test('a hard carrier’s NAT: forwarding a port at home is no use, IPv6 is', () => {
    const found = works({ carriers: { a: { kind: 'symmetric' } } });
    expect(found).not.toContain('forward a');
    expect(found).not.toContain('ask a');
    expect(found).toContain('forward b');
    expect(found).toContain('ipv6');
  });
});

describe('one remedy, or two', () => {
  const between = (a: string, b: string) => {
    const put = (id: string) => HOST_LOCATIONS.find((place) => place.id === id)!.applyTo;
    return evaluateRemedies(put(b)(put(a)(TYPICAL_PAIR, 'a'), 'b'), 7);
  };
  const formatRemedy = ({ remedy, side }: Pick<RemedyResult, 'remedy' | 'side'>) =>
    `${remedy} ${side}`;

  test('pfSense and an office without UDP: only both together, the cheapest first', () => {
    const { works: found } = between('pfsense', 'office');
    const pairs = found.map(
      (tried) => tried.and && [formatRemedy(tried), formatRemedy(tried.and)].join(' + '),
    );
    expect(pairs.slice(0, 3)).toEqual([
      'ask a + let-udp-out b',
      'ask b + let-udp-out b',
      'static-port a + let-udp-out b',
    ]);
    for (const { outcome } of found) expect(outcome.path).toMatch(/direct|punched/);
  });
  test('a usual home and the same office: letting UDP out is enough', () => {
    const { works: found } = between('home', 'office');
    expect(found.map(formatRemedy)).toEqual(['let-udp-out b']);
    expect(found[0]!.and).toBeUndefined();
  });
});

test('where nothing is wrong there is nothing to repair', () => {
  expect(evaluate({})).toMatchObject({ needed: false, works: [], fails: [] });
  expect(evaluate({ carriers: { a: CARRIER } }).needed).toBe(false);
});

test('results include path, time and packet count, or a failure reason', () => {
  const { works: found, fails } = evaluate({ a: 'symmetric' });
  for (const { outcome } of found) {
    expect(outcome.path).toMatch(/direct|punched/);
    expect(outcome.firstDataAtMs).toBeGreaterThan(0);
    expect(outcome.packets).toBeGreaterThan(0);
  }
  for (const { outcome } of fails) expect(outcome.reason).toBeTruthy();
});
