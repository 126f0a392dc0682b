import { expect, test } from 'vitest';
import { exploreAll } from '#core/search/explore.ts';
import { ringEngine } from './engine.ts';

test('two nodes that beep twice at most reach 18 states', () => {
  // Three counts for each node, and two places for the baton.
  const { distinct, complete } = exploreAll(ringEngine, { nodes: 2 }, 1);
  expect([distinct, complete]).toEqual([3 * 3 * 2, true]);
});
