import { expect, test } from 'vitest';
import { isShadeOf } from './shades.ts';

test.each([
  ['a slightly darker mix', 'oklab(0.74 -0.06 -0.03)', true],
  ['a translucent mix', 'oklab(0.78 -0.05 -0.03 / 0.3)', true],
  ['another hue', 'oklab(0.78 0.01 0.15)', false],
  ['a paint that is no colour', 'dashed', false],
])('%s, %s, is a shade of pale blue: %s', (_, paint, isShade) => {
  expect(isShadeOf(paint, 'oklab(0.78 -0.05 -0.03)')).toBe(isShade);
});
