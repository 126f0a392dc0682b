import { expect, test } from 'vitest';
import { fitDock } from './dock-fit.ts';

const PARTS = { picture: 300, state: 78, legend: 18 };

test.each([
  // The bar takes 42 px, and the state and the legend a gap of 2 px each.
  { window: 442 + 288, state: 80, legend: 20, height: 442 },
  { window: 442 + 287, state: 80, legend: 0, height: 422 },
  { window: 422 + 168, state: 80, legend: 0, height: 422 },
  { window: 422 + 167, state: 0, legend: 0, height: 342 },
  { window: 342 + 168, state: 0, legend: 0, height: 342 },
])('a window of $window px keeps each part whole or folds it', ({ window, ...kept }) => {
  expect(fitDock(PARTS, window)).toEqual({ ...kept, picture: 300, scale: 1, fits: true });
});

test('a picture that is too high by itself shrinks, down to 0.85', () => {
  expect(fitDock(PARTS, 42 + 270 + 168)).toMatchObject({ scale: 0.9, fits: true });
  expect(fitDock(PARTS, 42 + 255 + 168)).toMatchObject({ scale: 0.85, fits: true });
  expect(fitDock(PARTS, 42 + 254 + 168)).toMatchObject({ scale: 0.85, fits: false });
});

test('the legend stays in the room that a folded state leaves', () => {
  expect(fitDock({ ...PARTS, state: 400 }, 664)).toMatchObject({ state: 0, legend: 20 });
});
