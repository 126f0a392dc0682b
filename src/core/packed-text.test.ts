import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { packText, unpackText } from './packed-text.ts';

const SIZE = 4_000_000;
const repetitive = 'a'.repeat(SIZE);
/** zlib comes closer to the largest possible compression than the library of `packText` does. */
const packWithZlib = (text: string): string =>
  deflateRawSync(text, { level: 9, memLevel: 9 }).toString('base64url');

test('any text is unpacked as it was', async () => {
  await fc.assert(
    fc.property(
      fc.string({ unit: 'grapheme' }),
      (text) => unpackText(packText(text), SIZE) === text,
    ),
  );
});

test.each([packText, packWithZlib])('the most compressible text is unpacked whole (%#)', (pack) => {
  const packed = pack(repetitive);
  expect(SIZE / Buffer.from(packed, 'base64url').length).toBeGreaterThan(1000);
  expect(unpackText(packed, 2 * SIZE) === repetitive).toBe(true);
});

test('nothing beyond the limit is unpacked, so that longer JSON is refused', () => {
  const json = JSON.stringify('a'.repeat(5000));
  const packed = packText(json);
  expect(unpackText(packed, json.length)).toBe(json);
  const cut = unpackText(packed, json.length - 1);
  expect(cut).toBe(json.slice(0, -1));
  expect(() => JSON.parse(cut)).toThrow(SyntaxError);
});

test('a short text needs no memory of the size of the limit', () => {
  expect(unpackText(packText('short'), Number.MAX_SAFE_INTEGER)).toBe('short');
});
