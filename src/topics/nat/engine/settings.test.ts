import { describe, expect, test } from 'vitest';
import { simulateConnection } from './connect.ts';
import { CARRIER, DEFAULT_PAIR, type PairConfig, STUN } from './pair.ts';

/** Simulates the default pair with a relay and the given overrides. */
const play = (more: Partial<PairConfig>) =>
  simulateConnection({ ...DEFAULT_PAIR, relay: true, ...more }, 7);
const HARD = { a: 'symmetric', b: 'symmetric' } as const;

describe('a port that is forwarded by hand', () => {
  test('connects two symmetric NATs without UPnP', () => {
    expect(play(HARD).path).toBe('relayed');
    expect(play({ ...HARD, forwards: ['a'] })).toMatchObject({ path: 'direct', learned: true });
  });
  test('is no use behind a carrier’s NAT', () => {
    expect(play({ ...HARD, forwards: ['a'], carriers: { a: CARRIER } }).path).toBe('relayed');
  });
  test('opens a firewall, too', () => {
    const firewalls = { a: 'firewall', b: 'symmetric' } as const;
    expect(play(firewalls).path).toBe('relayed');
    expect(play({ ...firewalls, forwards: ['a'] }).path).toBe('direct');
  });
});

test('a port is asked for with the protocol that is to use it: RFC 6886 §3.3', () => {
  const tcp = { ...HARD, protocol: 'tcp' } as const;
  expect(play(tcp).path).toBe('relayed');
  expect(play({ ...tcp, portMapping: ['a'] }).path).toBe('direct');
});

describe('a peer that ignores unsignalled sources', () => {
  // HyNetworks/hysteria#1564: the packet arrives, and is ignored.
  const pair = { a: 'none', b: 'symmetric' } as const;
  test('rejects the port of a symmetric NAT', () => {
    expect(play(pair)).toMatchObject({ path: 'direct', learned: true });
    expect(play({ ...pair, strict: ['a'] }).path).toBe('relayed');
  });
  test('accepts the port of a port-preserving NAT', () => {
    expect(play({ ...pair, b: 'linux', strict: ['a'] }).path).toBe('direct');
  });
});

describe('a low-TTL first probe', () => {
  // ntop/n2n#115, dolphin-emu/dolphin#11382: the router takes early packets for itself.
  test('avoids the port conflict behind an open INPUT chain', () => {
    const early = { a: 'linux-open', b: 'linux', waits: { a: 100, b: 0 } } as const;
    expect(play(early).path).toBe('relayed');
    expect(play({ ...early, shortFirst: true }).path).toBe('punched');
  });
  // RFC 5382 REQ-4; a reset closes the entry of conntrack, and the next SYN from inside opens it.
  test('spares routers that answer an early SYN with a reset', () => {
    const input = 'reject' as const;
    const resets = { protocol: 'tcp', rules: { a: { input }, b: { input } } } as const;
    expect(play({ protocol: 'tcp' }).path).toBe('punched');
    expect(play(resets).path).toBe('relayed');
    expect(play({ ...resets, shortFirst: true }).path).toBe('punched');
  });
  test('with UDP such an answer closes nothing: RFC 4787 REQ-12', () => {
    const input = 'reject' as const;
    expect(play({ rules: { a: { input }, b: { input } } }).path).toBe('punched');
  });
});

describe('a pause', () => {
  test('longer than the mapping timeout breaks the path, unless keepalives are sent', () => {
    expect(play({}).afterPause).toBeNull();
    expect(play({ pause: 100_000 }).afterPause).toBe('heard');
    expect(play({ pause: 300_000 })).toMatchObject({ path: 'punched', afterPause: 'lost' });
    expect(play({ pause: 300_000, keepalive: 25_000 }).afterPause).toBe('heard');
  });
  test('a keepalive has to come before a row is over', () => {
    const timeout = { fresh: 20_000, answered: 20_000 };
    // The last packet of either side is 22 s old by then.
    const hasty = { pause: 322_000, rules: { a: { timeout }, b: { timeout } } };
    expect(play({ ...hasty, keepalive: 25_000 }).afterPause).toBe('lost');
    expect(play({ ...hasty, keepalive: 15_000 }).afterPause).toBe('heard');
  });
  test('between two without a filter nothing is forgotten', () => {
    expect(play({ a: 'none', b: 'none', pause: 300_000 }).afterPause).toBe('heard');
  });
});

describe('the relay', () => {
  test('over UDP is no use where UDP is blocked; over TCP it is', () => {
    const blocked = { a: 'udp-blocked', b: 'linux' } as const;
    expect(play({ ...blocked, relayOver: 'udp' })).toMatchObject({ connected: false, path: null });
    expect(play(blocked).path).toBe('relayed');
    expect(play({ ...HARD, relayOver: 'udp' }).path).toBe('relayed');
  });
});

describe('two machines at home on one port', () => {
  // tailscale/tailscale#3105: behind a static port only one of them gets through.
  const home = { a: 'symmetric', rules: { a: { ports: 'static' } }, neighbour: STUN } as const;
  test('behind a static port the second one is not let out, until it listens at another', () => {
    expect(play({ ...home, neighbour: undefined }).path).toBe('punched');
    expect(play(home).path).toBe('relayed');
    expect(play({ ...home, ports: { a: 40_011 } }).path).toBe('punched');
  });
});

test('packets that the two have sent are counted', () => {
  // Each: a connection to the relay, a STUN request, a probe or two, an answer, data.
  const { packets } = play({ a: 'none', b: 'none' });
  expect(packets).toBeGreaterThanOrEqual(6);
  expect(packets).toBeLessThan(12);
  expect(play(HARD).packets).toBeGreaterThan(packets);
});
