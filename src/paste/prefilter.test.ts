import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { collectTrigrams, getPrefilter } from './prefilter.ts';

const passes = (pattern: RegExp, line: string) => getPrefilter(pattern)(collectTrigrams([line]));

test.each([
  /deadlock detected|\b40P01\b/,
  /can(?:not|'t) assign(?: requested)? address/,
  /colou?rs* of+ (a|the){0,2}end/,
  /error\[E0502\]: [a-z|)(\]]{1,3}borrow\.\d+?x/,
  /one(?:|two(?:three|4))five\x41\u0042six/,
])('every line that matches %s passes its prefilter', async (pattern) => {
  const lines = fc.stringMatching(new RegExp(pattern.source.replaceAll(/\\b|(?<=\+)\?/g, '')));
  await fc.assert(fc.property(lines, (line) => passes(pattern, line)));
  expect(passes(pattern, 'compaction finished')).toBe(false);
});

test('case and negative lookarounds rule out nothing', () => {
  expect(passes(/too many/i, 'TOO Many')).toBe(true);
  expect(passes(/(?<!never )supported(?! by protocol)/, 'supported')).toBe(true);
});
