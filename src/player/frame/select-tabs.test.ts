import { expect, test } from 'vitest';
import { selectTabs } from './select-tabs.ts';

const runs = Array.from({ length: 9 }, (_, id) => ({ id }));
const listIds = (shown: number, width: number) =>
  selectTabs(runs, shown, width).map(({ id }) => id);

test('a phone has tabs for the original run and one other', () => {
  expect(listIds(3, 390)).toEqual([0, 3]);
  expect(listIds(0, 390)).toEqual([0, 8]);
});

test('a wide row has the shown run and the latest, in their order', () => {
  expect(listIds(8, 1160)).toEqual([0, 5, 6, 7, 8]);
  expect(listIds(2, 1160)).toEqual([0, 2, 6, 7, 8]);
});
