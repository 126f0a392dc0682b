import { expect, test } from 'vitest';
import { selectNewEntries } from './records.ts';

test('a release adds only the items that no earlier release has', () => {
  const known = [['old', 'duel', { frame: 1, shows: 'a' }]] as const;
  const added = selectNewEntries(known, 'new', [
    ['duel', { shows: 'a', frame: 1 }],
    ['duel', { frame: 1, shows: 'b' }],
    ['duel', { frame: 1, shows: 'b' }],
    ['other', { frame: 1, shows: 'a' }],
  ]);
  expect(added).toEqual([
    ['new', 'duel', { frame: 1, shows: 'b' }],
    ['new', 'other', { frame: 1, shows: 'a' }],
  ]);
});

test('random keys, IDs and ports do not make an item new', () => {
  const createValue = (random: number, title = 'Quorums') => ({
    state: { key: random / 1000 },
    stored: JSON.stringify({ id: `${random}-${random}`, title }),
    address: `http://127.0.0.1:${random}/present/`,
  });
  const known = [['old', 'talk', createValue(123)]] as const;
  expect(selectNewEntries(known, 'new', [['talk', createValue(456)]])).toEqual([]);
  expect(selectNewEntries(known, 'new', [['talk', createValue(456, '1-2')]])).toHaveLength(1);
});
