import { describe, expect, test } from 'vitest';
import { simulateConnection } from './connect.ts';
import type { DeviceKindId } from './kinds.ts';
import { CARRIER, DEFAULT_PAIR, type UpstreamDevices } from './pair.ts';

/** Port-restricted cones on both sides; the tests vary the upstream NATs. */
const HOME = { a: 'port-restricted-cone', b: 'port-restricted-cone', relay: true } as const;
const path = (carriers: UpstreamDevices, more = {}) =>
  simulateConnection({ ...DEFAULT_PAIR, ...HOME, ...more, carriers }, 7).path;
const beyond = (kind: DeviceKindId) => ({ a: { kind } });

describe('an upstream NAT', () => {
  test('can be punched if it is a cone', () => {
    expect(path(beyond('port-restricted-cone'))).toBe('punched');
    expect(path(beyond('full-cone'))).toBe('punched');
  });
  test('acts like a symmetric home router if its mapping is endpoint-dependent', () => {
    expect(path(beyond('symmetric'))).toBe('relayed');
    expect(path(beyond('symmetric'), { b: 'restricted-cone' })).toBe('punched');
    expect(path(beyond('linux-random'))).toBe('relayed');
  });
  test('each side can have one, and both can be behind a third', () => {
    expect(path({ a: CARRIER, b: CARRIER })).toBe('punched');
    expect(path({ a: CARRIER, b: { kind: 'symmetric' } })).toBe('relayed');
    const turning = { ...CARRIER, rules: { hairpin: 'external' } } as const;
    expect(path({ a: CARRIER, b: CARRIER, shared: CARRIER })).toBe('relayed');
    expect(path({ a: CARRIER, b: CARRIER, shared: turning })).toBe('punched');
  });
  test('an upstream firewall filters without translating', () => {
    expect(path(beyond('firewall'))).toBe('punched');
    expect(path(beyond('udp-blocked'))).toBe('relayed');
  });
  test('is omitted in IPv6', () => {
    expect(path(beyond('symmetric'), { family: 'ipv6' })).toBe('punched');
  });
});
