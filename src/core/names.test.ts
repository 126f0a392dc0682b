import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortenNames, splitCharacters } from './names.ts';

const atMost = (length: number) => (text: string) => splitCharacters(text).length <= length;

test('keeps the start of a name if that tells it from the others, and otherwise its end', () => {
  const names = ['handbag', 'handkerchief', 'hat'];
  expect(shortenNames(names, atMost(7))).toEqual(['handbag', 'handke…', 'hat']);
  expect(shortenNames(names, atMost(4))).toEqual(['…bag', '…ief', 'hat']);
});

test('keeps the middle of names that differ only there', () => {
  expect(shortenNames(['user-17-name', 'user-42-name'], atMost(4))).toEqual(['…-1…', '…-4…']);
});

test('cuts no accent from its letter, and no emoji in two', () => {
  const family = '👩‍👩‍👧';
  expect(shortenNames([`e\u0301${family}xyz`], atMost(3))).toEqual([`e\u0301${family}…`]);
});

test('gives different names different forms that fit', async () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', '1', '键'), minLength: 1 });
  const names = fc.uniqueArray(name, { maxLength: 20 });
  await fc.assert(
    fc.property(names, fc.integer({ min: 3, max: 8 }), (list, length) => {
      const short = shortenNames(list, atMost(length));
      expect(new Set(short).size).toBe(list.length);
      expect(short.filter((text) => !atMost(length)(text))).toEqual([]);
    }),
  );
});
