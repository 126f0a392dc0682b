import { describe, expect, test } from 'vitest';
import { seedRandom } from '#core/random.ts';
import { simulateConnection } from './connect.ts';
import { getDeviceKind } from './kinds.ts';
import type { Endpoint } from './net/address.ts';
import { processOutbound } from './net/nat-device.ts';
import { createNatTable } from './net/start.ts';
import type { NatTable, Packet, PortAllocation } from './net/types.ts';
import { DEFAULT_PAIR } from './pair.ts';

/**
 * Behavior of pf's `static-port`: `pf_get_sport` keeps the port while no state has the whole tuple,
 * and otherwise fails, which drops the packet. FreeBSD, sys/netpfil/pf/pf_lb.c.
 */
const HOST = { ip: '192.168.1.5', port: 40_001 };
const NEIGHBOUR = { ip: '192.168.1.6', port: 40_001 };
const S1 = { ip: '192.0.2.1', port: 3478 };
const S2 = { ip: '192.0.2.2', port: 3478 };

/** The outside ports that packets leave from, one after another; a word where one may not leave. */
function portsOf(ports: PortAllocation, sent: readonly (readonly [Endpoint, Endpoint])[]) {
  const device = {
    id: 'nat',
    name: 'NAT',
    insideRealm: 'in',
    outsideRealm: 'out',
    insideIp: '192.168.1.1',
    pool: ['203.0.113.10'],
    rules: { ...getDeviceKind('symmetric').rules!, ports },
  };
  let table: NatTable = createNatTable(0);
  let random = seedRandom(3);
  return sent.map(([from, to], i) => {
    const payload = { is: 'data' } as const;
    const packet: Packet = {
      id: i,
      protocol: 'udp',
      by: 'a',
      from,
      to,
      payload,
      sentAt: 0,
      entered: [],
    };
    const done = processOutbound(device, table, packet, 0, random, 10 * i);
    if (!done.ok) return done.reason.code;
    ({ table, random } = done);
    return done.mapping.outside.port;
  });
}

describe('a NAT that maps by destination, and keeps the port', () => {
  for (const ports of ['preserve', 'static'] as const) {
    test(`${ports}: every destination sees the port inside`, () => {
      const sent = [S1, S2].map((to) => [HOST, to] as const);
      expect(portsOf(ports, sent)).toEqual([40_001, 40_001]);
    });
    test(`${ports}: is punched, where a random port is not`, () => {
      const pair = {
        ...DEFAULT_PAIR,
        a: 'symmetric',
        b: 'port-restricted-cone',
        relay: true,
      } as const;
      expect(simulateConnection(pair, 7).path).toBe('relayed');
      expect(simulateConnection({ ...pair, rules: { a: { ports } } }, 7).path).toBe('punched');
    });
  }
  test('a neighbour on the same port gets another, or with a static port none', () => {
    const both = [
      [HOST, S1],
      [NEIGHBOUR, S1],
    ] as const;
    const [, other] = portsOf('preserve', both);
    expect(other).toBeTypeOf('number');
    expect(other).not.toBe(40_001);
    expect(portsOf('static', both)).toEqual([40_001, 'port-taken']);
  });
  test('with a static port two neighbours share it while they talk to others', () => {
    const apart = [
      [HOST, S1],
      [NEIGHBOUR, S2],
    ] as const;
    expect(portsOf('static', apart)).toEqual([40_001, 40_001]);
  });
});
