import { expect, test } from 'vitest';
import { findNextPointer, getPauseMs } from './later-pointers.ts';

const point = (scenario: string, index: number) => ({ dataset: { scenario, index: `${index}` } });

test('pointers that stay, go back or change the scenario are skipped', () => {
  const pointers = [point('a', 9), point('a', 2), point('a', 9), point('b', 12), point('a', 10)];
  expect(findNextPointer(pointers, pointers[0]!)).toBe(pointers[4]);
  expect(findNextPointer(pointers, pointers[4]!)).toBeUndefined();
});

test('a pause grows with the words, from 1.5 to 4 seconds', () => {
  expect([1, 10, 60].map((words) => getPauseMs('word '.repeat(words)))).toEqual([1500, 2500, 4000]);
});
