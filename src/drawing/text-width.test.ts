import { expect, test } from 'vitest';
import { measureText } from './text-width.ts';

/** Regular and bold widths from Chromium's `measureText` at 1000 px, with Fontsource 5.3.0. */
const MEASURED = [
  ['Both replicas build this tree.', 12310, 13350],
  ['Ann’s T2: timeout', 7600, 8249],
  ['stamp 110 < 185', 7196, 7633],
  ['WWW mmm', 5395, 5635],
  ['illicit', 2099, 2399],
] as const;

test.each(MEASURED)('“%s” is within 3 percent of its width in a browser', (text, regular, bold) => {
  expect(Math.abs(measureText(text, 1000) / regular - 1)).toBeLessThan(0.03);
  expect(Math.abs(measureText(text, 1000, { isBold: true }) / bold - 1)).toBeLessThan(0.03);
});

test('monospaced characters are equally wide', () => {
  expect(measureText('iW', 1000, { isMono: true })).toBeCloseTo(2 * 632);
});
