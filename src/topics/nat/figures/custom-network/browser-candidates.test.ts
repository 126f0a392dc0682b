import { expect, test } from 'vitest';
import { type Candidate, inferMapping } from './browser-candidates.ts';

const SERVERS = ['stun:one.example:3478', 'stun:two.example:3478'];
const candidate = (type: RTCIceCandidateType, port: number, foundation: string): Candidate => ({
  ...{ type, port, foundation, protocol: 'udp' },
  address: type === 'srflx' ? '203.0.113.7' : '5d0c.local',
});

/** As Chromium 156 lists them on a machine with IPv4 and IPv6. */
const HOSTS = [candidate('host', 37_468, '1'), candidate('host', 59_291, '2')];
const ONE = candidate('srflx', 50_001, '3');
const TWO = candidate('srflx', 50_002, '3');
const ALONE = [[ONE], [ONE]];

test('one outside port for two servers is an easy router', () => {
  expect(inferMapping(SERVERS, [...HOSTS, ONE], ALONE)).toBe('endpoint independent');
});

test('one socket with two outside ports is behind a hard one', () => {
  expect(inferMapping(SERVERS, [...HOSTS, ONE, TWO], ALONE)).toBe('address dependent');
  const firefox = [HOSTS[0]!, ONE, { ...TWO, foundation: '4' }];
  expect(inferMapping(SERVERS, firefox, ALONE)).toBe('address dependent');
});

test('infers nothing if a server does not respond, or there may be two sockets', () => {
  const all = [...HOSTS, ONE];
  expect(inferMapping(SERVERS, all, [[ONE], [...HOSTS]])).toBeNull();
  expect(inferMapping(SERVERS.slice(0, 1), all, ALONE.slice(0, 1))).toBeNull();
  expect(inferMapping(['stun:one.example:3478', 'stun:one.example:3479'], all, ALONE)).toBeNull();
  const apart = [...HOSTS, ONE, { ...TWO, foundation: '4' }];
  expect(inferMapping(SERVERS, apart, ALONE)).toBeNull();
});
