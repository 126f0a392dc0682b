import { describe, expect, test } from 'vitest';
import { simulateConnection } from './connect.ts';
import type { DeviceKindId } from './kinds.ts';
import { CARRIER, DEFAULT_PAIR } from './pair.ts';

/** The table of the topic’s notes: its upper half, without what birthdays add. */
const EXPECTED: Readonly<Record<string, string>> = {
  'none none': 'direct',
  'none full-cone': 'direct',
  'none restricted-cone': 'direct',
  'none port-restricted-cone': 'direct',
  'none symmetric': 'direct learned',
  'none udp-blocked': 'relayed',
  'full-cone full-cone': 'punched',
  'full-cone restricted-cone': 'punched',
  'full-cone port-restricted-cone': 'punched',
  'full-cone symmetric': 'punched learned',
  'full-cone udp-blocked': 'relayed',
  'restricted-cone restricted-cone': 'punched',
  'restricted-cone port-restricted-cone': 'punched',
  'restricted-cone symmetric': 'punched learned',
  'port-restricted-cone port-restricted-cone': 'punched',
  'port-restricted-cone symmetric': 'relayed',
  'port-restricted-cone udp-blocked': 'relayed',
  'symmetric symmetric': 'relayed',
  'symmetric udp-blocked': 'relayed',
  'udp-blocked udp-blocked': 'relayed',
  'linux linux': 'punched',
  'linux port-restricted-cone': 'punched',
  'linux symmetric': 'relayed',
  'linux-random linux-random': 'relayed',
  'linux-random port-restricted-cone': 'relayed',
  'linux-random restricted-cone': 'punched learned',
};

const getPathLabel = (a: DeviceKindId, b: DeviceKindId, more = {}) => {
  const { path, learned } = simulateConnection({ ...DEFAULT_PAIR, relay: true, ...more, a, b }, 7);
  return `${path}${learned ? ' learned' : ''}`;
};

describe('connectivity by device kind', () => {
  for (const [pair, expected] of Object.entries(EXPECTED)) {
    const [a, b] = pair.split(' ') as [DeviceKindId, DeviceKindId];
    test(`${pair}: ${expected}`, () => {
      expect(getPathLabel(a, b)).toBe(expected);
      expect(getPathLabel(b, a)).toBe(expected);
    });
  }
});

describe('two on one network', () => {
  const home = { carriers: { shared: CARRIER } } as const;
  test('reach each other at their own addresses, without hairpin and without a hole', () => {
    expect(getPathLabel('none', 'none', home)).toBe('direct');
    expect(getPathLabel('firewall', 'firewall', home)).toBe('punched');
    expect(getPathLabel('none', 'none', { ...home, offersHost: false })).toBe('relayed');
  });
  test('one of them behind a router of its own reaches the other, which answers', () => {
    expect(getPathLabel('none', 'linux', home)).toBe('direct learned');
    expect(getPathLabel('linux', 'linux', home)).toBe('relayed');
  });
  test('a dropped probe to a private address is not the reported reason', () => {
    const { reason } = simulateConnection({ ...DEFAULT_PAIR, a: 'symmetric', relay: true }, 7);
    expect(reason).toMatch(/no entry for/);
  });
});
