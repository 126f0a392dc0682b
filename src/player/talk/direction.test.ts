import { expect, test } from 'vitest';
import { getDirection } from './direction.ts';

test.each([
  ['ما هو Paxos ولماذا نحتاجه؟', 'rtl'],
  ['1. מהו write-ahead log?', 'rtl'],
  ['Paxos يختار قيمة واحدة.', 'rtl'],
  ['The key קטן is deleted.', 'ltr'],
  ['\u2068قطة\u2069 is deleted.', 'ltr'],
  ['2 + 2', 'ltr'],
  ['', 'ltr'],
])('%j runs %s', (text, direction) => {
  expect(getDirection(text)).toBe(direction);
});
