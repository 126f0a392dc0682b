import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Box, getOverlap, growUpTo, joinRings, type Ring } from './geometry.ts';
import { placeTag } from './place-tag.ts';

const BOUNDS: Box = { x: 0, y: 0, width: 360, height: 260 };
const TAG = { width: 120, height: 24 };
const toRing = (box: Box): Ring => ({ ...box, radius: 6, angle: 0 });
const RING = toRing({ x: 160, y: 110, width: 40, height: 30 });

test('a tag is within the bounds, and covers no ring', async () => {
  const between = (min: number, max: number) => fc.integer({ min, max });
  const box = fc.record({
    x: between(0, 300),
    y: between(0, 220),
    width: between(12, 60),
    height: between(12, 40),
  });
  await fc.assert(
    fc.property(fc.array(box, { minLength: 1, maxLength: 3 }), (boxes) => {
      const rings = boxes.map(toRing);
      const place = placeTag([TAG], { rings, obstacles: [], bounds: BOUNDS })!;
      expect(getOverlap(place.box, BOUNDS)).toBe(TAG.width * TAG.height);
      for (const ring of rings) expect(getOverlap(place.box, ring)).toBe(0);
    }),
    { numRuns: 30 },
  );
});

test('a tag covers what matters less', () => {
  const above = { ...BOUNDS, height: 140, weight: 4 };
  const below = { ...BOUNDS, y: 140, weight: 0.5 };
  const place = placeTag([TAG], { rings: [RING], obstacles: [above, below], bounds: BOUNDS })!;
  expect(getOverlap(place.box, above)).toBe(0);
});

test('a tag takes another form if the first does not fit, and is left out if none does', () => {
  const surroundings = { rings: [RING], obstacles: [], bounds: BOUNDS };
  const tooWide = { width: 400, height: 24 };
  expect(placeTag([tooWide, TAG], surroundings)!.box).toMatchObject(TAG);
  expect(placeTag([tooWide], surroundings)).toBeUndefined();
});

test('the rings of adjacent rows become one, and a distant ring stays apart', () => {
  const rows = [0, 100, 20].map((y) => toRing({ x: 0, y, width: 200, height: 28 }));
  expect(joinRings(rows)).toMatchObject([
    { y: 0, height: 48 },
    { y: 100, height: 28 },
  ]);
});

test('a ring keeps out of the text beside its part, but ignores the text on it', () => {
  const part = { x: 0, y: 0, width: 50, height: 20 };
  const texts = [
    { x: 0, y: -11, width: 50, height: 10 },
    { x: 5, y: 5, width: 40, height: 10 },
  ];
  expect(growUpTo(part, 4, texts)).toEqual({ x: -4, y: -1, width: 58, height: 25 });
});
