import { expect, test } from 'vitest';
import { boxAt } from './boxes.ts';
import { createSketch } from './canvas.ts';
import { omitCovered } from './overlap.ts';
import { card, dot, label } from './shapes.ts';

test('only the labels that a card or another label overlaps are left out', () => {
  const front = [card(boxAt([100, 20], [40, 20]), ''), label([300, 20], 'front')];
  const kept = [label([100, 50], 'below'), dot([100, 20])];
  const covered = [label([120, 20], 'at the edge'), label([300, 25], 'behind')];
  const { shapes } = createSketch(
    (canvas) => omitCovered(canvas, [covered, kept], front),
    'wide',
    100,
  );
  expect(shapes).toEqual(kept);
});
