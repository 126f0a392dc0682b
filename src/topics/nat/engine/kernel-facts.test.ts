import { describe, expect, test } from 'vitest';
import { seedRandom } from '#core/random.ts';
import { simulateConnection } from './connect.ts';
import { type DeviceKindId, getDeviceKind } from './kinds.ts';
import type { Endpoint } from './net/address.ts';
import { expireEntries } from './net/expiry.ts';
import { processInbound, processOutbound } from './net/nat-device.ts';
import { createNatTable, createNetState } from './net/start.ts';
import type { Device, NatTable, Packet } from './net/types.ts';
import { CARRIER, CARRIER_HAIRPIN, DEFAULT_PAIR } from './pair.ts';
import { buildPairTopology } from './pair-topology.ts';

/** Observed Linux behavior as engine tests; `npm run test:kernel` runs the real kernel. */

const OUTSIDE = '203.0.113.10';
const S1 = { ip: '192.0.2.1', port: 3478 };
const S1_OTHER = { ip: '192.0.2.1', port: 3479 };
const S2 = { ip: '192.0.2.2', port: 3478 };
const HOST = { ip: '192.168.1.5', port: 40_001 };
const NEIGHBOUR = { ip: '192.168.1.6', port: 40_001 };

const createDevice = (kind: DeviceKindId): Device => ({
  id: 'nat',
  name: 'NAT',
  insideRealm: 'in',
  outsideRealm: 'out',
  insideIp: '192.168.1.1',
  pool: [OUTSIDE],
  rules: getDeviceKind(kind).rules!,
});

function packet(from: Endpoint, to: Endpoint): Packet {
  return {
    id: 0,
    protocol: 'udp',
    by: 'a',
    from,
    to,
    payload: { is: 'data' },
    sentAt: 0,
    entered: [],
  };
}

/** A device to send through, one packet after another. */
function createNatHarness(kind: DeviceKindId, seed = 3) {
  const device = createDevice(kind);
  let table: NatTable = createNatTable(0);
  let random = seedRandom(seed);
  let serial = 1;
  return {
    device,
    table: () => table,
    out(from: Endpoint, to: Endpoint, now = 0): { port: number; taken: number | null } {
      const done = processOutbound(device, table, packet(from, to), now, random, serial);
      if (!done.ok) throw new Error(done.reason.code);
      serial += 2;
      ({ table, random } = done);
      return { port: done.mapping.outside.port, taken: done.conflictingPort };
    },
    in(from: Endpoint, port: number, now = 0): string {
      const done = processInbound(device, table, packet(from, { ip: OUTSIDE, port }), now, serial);
      serial += 1;
      table = done.table;
      return done.ok
        ? `to ${done.mapping.inside.ip}:${done.mapping.inside.port}`
        : done.reason.code;
    },
  };
}

describe('the mapping that three servers see', () => {
  const seen = (kind: DeviceKindId) => {
    const nat = createNatHarness(kind);
    return [S1, S1_OTHER, S2].map((server) => nat.out(HOST, server).port);
  };
  test('masquerading keeps the port: it looks endpoint-independent', () => {
    expect(seen('linux')).toEqual([40_001, 40_001, 40_001]);
  });
  test('random ports are three different ones', () => {
    expect(new Set(seen('linux-random')).size).toBe(3);
  });
  test('with everything forwarded to one host, a stranger is let in; else not', () => {
    const open = createNatHarness('full-cone');
    expect(open.out(HOST, S1).port).toBe(40_001);
    expect(open.in(S2, 40_001)).toBe('to 192.168.1.5:40001');
    const shut = createNatHarness('linux');
    shut.out(HOST, S1);
    expect(shut.in(S2, 40_001)).toBe('filtered');
    expect(shut.in(S1_OTHER, 40_001)).toBe('filtered');
    expect(shut.in(S1, 40_001)).toBe('to 192.168.1.5:40001');
  });
});

describe('1. Linux is not endpoint-independent', () => {
  test('two hosts share an outside port while their destinations differ, and part at one', () => {
    const nat = createNatHarness('linux');
    expect(nat.out(HOST, S1).port).toBe(40_001);
    expect(nat.out(NEIGHBOUR, S2).port).toBe(40_001);
    // Each answer finds its own host by where it comes from.
    expect(nat.in(S1, 40_001)).toBe('to 192.168.1.5:40001');
    expect(nat.in(S2, 40_001)).toBe('to 192.168.1.6:40001');
    // Both hosts contact one server: the later one gets another port.
    const met = nat.out(NEIGHBOUR, S1);
    expect(met.taken).toBe(40_001);
    expect(met.port).not.toBe(40_001);
    expect(met.port).toBeGreaterThanOrEqual(1024);
  });
  test('a source that has been given another port keeps it where it is free', () => {
    const nat = createNatHarness('linux');
    nat.out(HOST, S1);
    const { port } = nat.out(NEIGHBOUR, S1);
    expect(nat.out(NEIGHBOUR, S1_OTHER).port).toBe(port);
  });
});

describe('2. send order decides if the INPUT chain accepts', () => {
  const meet = (a: DeviceKindId, b: DeviceKindId, first: 'a' | 'b') => {
    const waits = first === 'a' ? { a: 0, b: 100 } : { a: 100, b: 0 };
    return simulateConnection({ ...DEFAULT_PAIR, a, b, waits, relay: true }, 11).path;
  };
  test('the early packet of the other takes the tuple, and the port is lost', () => {
    const nat = createNatHarness('linux-open');
    expect(nat.out(HOST, S1).port).toBe(40_001);
    expect(nat.in(S2, 40_001)).toBe('to-the-device');
    const late = nat.out(HOST, S2);
    expect(late.taken).toBe(40_001);
    expect(late.port).not.toBe(40_001);
  });
  test('with a dropping input chain nothing is kept of it', () => {
    const nat = createNatHarness('linux');
    nat.out(HOST, S1);
    expect(nat.in(S2, 40_001)).toBe('filtered');
    expect(nat.table().localFlows).toHaveLength(0);
    expect(nat.out(HOST, S2)).toEqual({ port: 40_001, taken: null });
  });
  test('the outcome depends on which peer sends first', () => {
    expect(meet('linux-open', 'linux', 'a')).toBe('punched');
    expect(meet('linux-open', 'linux', 'b')).toBe('relayed');
    expect(meet('linux', 'linux', 'b')).toBe('punched');
  });
});

describe('3. timers', () => {
  const lives = (nat: ReturnType<typeof createNatHarness>) => nat.table().mappings[0]!.expires;
  test('30 s without an answer, 120 s with one, and packets from outside keep it', () => {
    const nat = createNatHarness('linux');
    nat.out(HOST, S1, 0);
    expect(lives(nat)).toBe(30_000);
    nat.in(S1, 40_001, 1000);
    expect(lives(nat)).toBe(121_000);
    nat.in(S1, 40_001, 50_000);
    expect(lives(nat)).toBe(170_000);
  });
  test('where packets from outside do not count, only its own side keeps a row', () => {
    const nat = createNatHarness('port-restricted-cone');
    nat.out(HOST, S1, 0);
    nat.in(S1, 40_001, 20_000);
    expect(lives(nat)).toBe(30_000);
    nat.out(HOST, S1, 25_000);
    expect(lives(nat)).toBe(145_000);
  });
  test('an expired mapping is removed', () => {
    const nat = createNatHarness('linux');
    nat.out(HOST, S1, 0);
    const state = {
      ...createNetState(buildPairTopology(DEFAULT_PAIR), 1),
      tables: { nat: nat.table() },
    };
    const { state: after } = expireEntries(state, 30_000);
    expect(after.tables.nat!.mappings).toHaveLength(0);
  });
});

describe('4. neighbours behind one carrier', () => {
  const pair = {
    ...DEFAULT_PAIR,
    a: 'linux',
    b: 'linux',
    carriers: { shared: CARRIER },
    relay: true,
  } as const;
  test('are relayed without hairpinning', () => {
    expect(simulateConnection(pair, 5).path).toBe('relayed');
    expect(simulateConnection(pair, 5).reason).toContain('hairpinning');
  });
  test('connect with external-source hairpinning', () => {
    expect(simulateConnection({ ...pair, carriers: { shared: CARRIER_HAIRPIN } }, 5).path).toBe(
      'punched',
    );
  });
  test('the address inside the carrier’s network, where it is offered', () => {
    const { path } = simulateConnection({ ...pair, portMapping: ['a', 'b'] }, 5);
    expect(path).toBe('direct');
    const apart = {
      ...pair,
      carriers: { a: CARRIER },
      portMapping: ['a'],
      b: 'linux-random',
    } as const;
    expect(simulateConnection(apart, 5).path).toBe('relayed');
  });
});

// RFC 4787 REQ-6: every outbound packet refreshes the mapping, whatever its destination.
test('a reply from an earlier destination does not shorten the life of a mapping', () => {
  const nat = createNatHarness('port-restricted-cone');
  const { port } = nat.out(HOST, S1, 0);
  nat.out(HOST, S2, 20_000);
  expect(nat.in(S1, port, 25_000)).toBe(`to ${HOST.ip}:${HOST.port}`);
  expect(nat.table().mappings).toMatchObject([
    { expires: 20_000 + nat.device.rules.timeout.fresh },
  ]);
});
