import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { runAllInterleavings } from './interleavings.ts';

test.each([6, -5])('reading 5 and then %i is a non-repeatable read', (value) => {
  const txns = [
    ['read x', 'read x', 'commit'],
    [`set x = ${value}`, 'commit'],
  ];
  const config = { start: { x: 5 }, txns, system: 'postgresql-15', level: 'read-committed' };
  const outcomes = runToEnd(runAllInterleavings(config));
  expect(outcomes.find(({ order }) => order === '12211')!.verdict).toBe('reads');
});
