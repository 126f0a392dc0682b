import { describe, expect, test } from 'vitest';
import type { DeviceKindId } from '../kinds.ts';
import { discoverClassic } from './classic.ts';
import { discoverBehavior } from './discover.ts';

/** RFC 3489 §10.1 and its figure; of Linux, what a kernel was seen to answer. */
const EXPECTED_VERDICTS: Readonly<Record<DeviceKindId, string>> = {
  none: 'open internet',
  firewall: 'symmetric UDP firewall',
  'full-cone': 'full cone',
  'restricted-cone': 'restricted cone',
  'port-restricted-cone': 'port restricted cone',
  symmetric: 'symmetric',
  linux: 'port restricted cone',
  'linux-open': 'symmetric',
  'linux-random': 'symmetric',
  'udp-blocked': 'UDP blocked',
};

describe('the test of RFC 3489', () => {
  for (const [kind, called] of Object.entries(EXPECTED_VERDICTS)) {
    test(`calls ${kind} ${called}`, () => {
      expect(discoverClassic(kind as DeviceKindId, 5).verdict).toBe(called);
    });
  }
  test('contradicts RFC 5780 on Linux with an open INPUT chain', () => {
    const classic = discoverClassic('linux-open', 5);
    const ports = classic.tests.flatMap(({ answer }) => answer?.mapped.split(':')[1] ?? []);
    expect(ports).toHaveLength(2);
    expect(ports[0]).toBe('40001');
    expect(ports[1]).not.toBe('40001');
    expect(discoverBehavior('linux-open', 5).mapping).toBe('endpoint-independent');
  });
  test('a server that ignores CHANGE-REQUEST makes every NAT a full cone', () => {
    for (const kind of ['restricted-cone', 'port-restricted-cone', 'symmetric', 'linux'] as const) {
      expect(discoverClassic(kind, 5, { ignoresChange: true }).verdict).toBe('full cone');
    }
  });
  test('sends all requests from one port', () => {
    const { tests } = discoverClassic('port-restricted-cone', 5);
    expect(tests.map(({ test: id }) => id)).toEqual([
      'mapping-1',
      'filtering-2',
      'mapping-3',
      'filtering-3',
    ]);
    expect(new Set(tests.map(({ from }) => from)).size).toBe(1);
  });
});
