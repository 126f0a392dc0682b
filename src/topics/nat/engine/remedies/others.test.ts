import { expect, test } from 'vitest';
import { runToEnd } from '../../../../lab/slices.ts';
import { PLACES, USUAL } from '../own/places.ts';
import type { PairConfig } from '../pair.ts';
import { fix } from './fix.ts';
import { keepsOthers } from './others.ts';

const SEED = 7;
const between = (a: string, b: string): PairConfig => {
  const put = (id: string) => PLACES.find((place) => place.id === id)!.put;
  return put(b)(put(a)(USUAL, 'a'), 'b');
};
const keeps = (before: PairConfig, after: PairConfig) => runToEnd(keepsOthers(before, after, SEED));

test('a change that turns an easy router into a hard one is no remedy', () => {
  const before = between('home', 'server');
  expect(keeps(before, between('pfsense', 'server'))).toBe(false);
  expect(keeps(before, between('office', 'server'))).toBe(false);
  expect(keeps(before, before)).toBe(true);
});

test('what gets one pair through takes nobody else from either of them', () => {
  const pairs = [
    ['pfsense', 'home'],
    ['office', 'home'],
    ['docker', 'mobile-hard'],
    ['home', 'mobile-hard'],
  ] as const;
  for (const [a, b] of pairs) {
    const config = between(a, b);
    const { works } = fix(config, SEED);
    expect(works.length).toBeGreaterThan(0);
    for (const tried of works) {
      expect(keeps(config, tried.config), `${a} × ${b}: ${tried.remedy}`).toBe(true);
    }
  }
});
