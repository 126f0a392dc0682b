import { expect, test } from 'vitest';
import { listDifferingFacts } from './differing-facts.ts';

const toFacts = (values: Record<string, string>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));

test('a comparison shows the facts that both runs have, with different values', () => {
  const leveled = toFacts({ writes: '60', amplification: '4.6', levels: '2' });
  const tiered = toFacts({ amplification: '3.6', writes: '60', tiers: '3' });
  expect(listDifferingFacts(leveled, tiered)).toEqual(toFacts({ amplification: '4.6' }));
  expect(listDifferingFacts(tiered, leveled)).toEqual(toFacts({ amplification: '3.6' }));
});
