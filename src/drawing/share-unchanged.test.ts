import { expect, test } from 'vitest';
import { shareUnchanged } from './share-unchanged.ts';

test('the result equals the new data, and reuses the unchanged parts of the old', () => {
  const previous = { rows: [{ votes: [1] }, { votes: [] }, { votes: [2] }], note: 'a' };
  const next = { rows: [{ votes: [1] }, { votes: [0] }], other: undefined };
  const shared = shareUnchanged(next, previous);
  expect(shared).toStrictEqual(next);
  expect(shared.rows[0]).toBe(previous.rows[0]);
  expect(shareUnchanged(structuredClone(previous), previous)).toBe(previous);
});
