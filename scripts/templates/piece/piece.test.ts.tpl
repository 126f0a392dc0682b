import { expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { ringEngine } from './piece.ts';

test('two machines that write twice at most reach 18 states', () => {
  // Three counts for each machine, and two places for the token.
  const { distinct, complete } = exploreAll(ringEngine, { machines: 2 }, 1);
  expect([distinct, complete]).toEqual([3 * 3 * 2, true]);
});
