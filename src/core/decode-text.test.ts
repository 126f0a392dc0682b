import { expect, test } from 'vitest';
import { decodeLog, decodeText } from './decode-text.ts';

const TEXT = 'Zoë 合意 🙂';
const utf16 = Buffer.from(`\ufeff${TEXT}`, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16LE with a mark', utf16],
  ['UTF-16BE with a mark', Buffer.from(utf16).swap16()],
])('%s gives the text', (_, bytes) => {
  expect([decodeText(bytes), decodeLog(bytes)]).toEqual([TEXT, TEXT]);
});

test.each([
  ['a code page', Buffer.from('Zoë and Zoé', 'latin1')],
  ['UTF-16 that ends within a character', utf16.subarray(0, -1)],
])('%s is refused, unless it is a log', (_, bytes) => {
  expect(() => decodeText(bytes, 'a.csv')).toThrow(/^a\.csv .*UTF-8/);
  expect(decodeLog(bytes)).toMatch(/^Zo.*\ufffd$/);
});
