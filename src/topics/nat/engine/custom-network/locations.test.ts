import { expect, test } from 'vitest';
import { simulateConnection } from '../connect.ts';
import { applyFindings, HOST_LOCATIONS, type NatTestFindings, TYPICAL_PAIR } from './locations.ts';

const at = (a: string, b: string) => {
  const put = (id: string) => HOST_LOCATIONS.find((place) => place.id === id)!.applyTo;
  return simulateConnection(put(b)(put(a)(TYPICAL_PAIR, 'a'), 'b'), 7).path;
};

/** Outcomes that users report in issue threads: home to home, and to a phone. */
test('two homes connect directly; a hard mobile carrier forces the relay', () => {
  expect(at('home', 'home')).toBe('punched');
  expect(at('home', 'mobile-hard')).toBe('relayed');
  expect(at('home', 'mobile-easy')).toBe('punched');
  expect(at('pfsense', 'home')).toBe('relayed');
  expect(at('pfsense-static-port', 'home')).toBe('punched');
  expect(at('office', 'home')).toBe('relayed');
});

test('a router built from test findings behaves like the equivalent preset', () => {
  const path = (findings: NatTestFindings) =>
    simulateConnection(applyFindings(TYPICAL_PAIR, 'a', findings), 7).path;
  const hard = { udp: true, mapping: 'address-dependent' } as const;
  expect(path({ ...hard, portMapping: false })).toBe('relayed');
  expect(path({ ...hard, mapping: 'endpoint-independent' })).toBe('punched');
  expect(path({ ...hard, portMapping: true })).toBe('direct');
  expect(path({ udp: false })).toBe('relayed');
});
