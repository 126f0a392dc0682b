import { expect, test } from 'vitest';
import { findStrength, type Layer } from './contrast.ts';

// Against white, a grey has a contrast of 4.6 up to a value of 0.459. Against black, it has from 0.461.
const createGrey = (value: number, way?: 'mixed' | 'faded'): Layer => ({
  colour: [value, value, value],
  alpha: 1,
  isMixed: way === 'mixed',
  isFaded: way === 'faded',
});
const [BLACK, WHITE] = [createGrey(0).colour, createGrey(1).colour];

test.for(['mixed', 'faded'] as const)('%s text recedes only while it stays legible', (way) => {
  expect(findStrength([createGrey(0, way)], WHITE)).toBe(68);
  // 1 − 0.6 × 0.92 is 0.448, and one step less gives 0.472.
  expect(findStrength([createGrey(0.4, way)], WHITE)).toBe(92);
  expect(findStrength([createGrey(0.6, way)], BLACK)).toBe(80);
  expect(findStrength([createGrey(0.5, way)], WHITE)).toBe(100);
});

test.for(['mixed', 'faded'] as const)('a %s dark shape stays dark behind light text', (way) => {
  // 1 − 0.7 × 0.8 is 0.44, and one step less gives 0.468.
  expect(findStrength([createGrey(0.3, way), createGrey(1, way)], WHITE)).toBe(80);
});

test('faded text shows the shape behind it, and mixed text the colour of the ground', () => {
  const card = createGrey(0);
  expect(findStrength([card, createGrey(0.6, 'faded')], WHITE)).toBe(80);
  expect(findStrength([card, createGrey(0.6, 'mixed')], WHITE)).toBe(68);
});
