import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { HOST_LOCATIONS, TYPICAL_PAIR } from '../custom-network/locations.ts';
import type { PairConfig } from '../pair.ts';
import { evaluateRemedies } from './evaluate.ts';
import { preservesOtherConnections } from './other-peers.ts';

const SEED = 7;
const between = (a: string, b: string): PairConfig => {
  const put = (id: string) => HOST_LOCATIONS.find((place) => place.id === id)!.applyTo;
  return put(b)(put(a)(TYPICAL_PAIR, 'a'), 'b');
};
const keeps = (before: PairConfig, after: PairConfig) =>
  runToEnd(preservesOtherConnections(before, after, SEED));

test('a change that turns an easy router into a hard one is no remedy', () => {
  const before = between('home', 'server');
  expect(keeps(before, between('pfsense', 'server'))).toBe(false);
  expect(keeps(before, between('office', 'server'))).toBe(false);
  expect(keeps(before, before)).toBe(true);
});

test('effective remedies do not degrade connections to other peers', () => {
  const pairs = [
    ['pfsense', 'home'],
    ['office', 'home'],
    ['docker', 'mobile-hard'],
    ['home', 'mobile-hard'],
  ] as const;
  for (const [a, b] of pairs) {
    const config = between(a, b);
    const { works } = evaluateRemedies(config, SEED);
    expect(works.length).toBeGreaterThan(0);
    for (const tried of works) {
      expect(keeps(config, tried.config), `${a} × ${b}: ${tried.remedy}`).toBe(true);
    }
  }
});
