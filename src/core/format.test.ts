import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatInteger, formatList } from './format.ts';

test('whole numbers are written as Intl writes them', async () => {
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (count) => {
      expect(formatInteger(count)).toBe(new Intl.NumberFormat('en').format(count));
    }),
    { seed: 20261217 },
  );
});

test('lists are written as Intl writes them', () => {
  const format = new Intl.ListFormat('en', { type: 'conjunction' });
  for (const items of [[], ['a'], ['a', 'b'], ['a', 'b', 'c'], ['a', 'b', 'c', 'd']]) {
    expect(formatList(items)).toBe(format.format(items));
  }
});
