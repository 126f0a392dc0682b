import { scaleLinear } from 'd3-scale';
import { expect, test } from 'vitest';
import { axis } from './axis.ts';
import { type Box, beside, boxAt, columns, inside, rows, xRange, yRange } from './boxes.ts';
import { createSketch } from './canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  group,
  label,
  line,
  listShapes,
  machine,
  rectangle,
  ungroup,
} from './shapes.ts';
import { listTextFaults } from './testing/faults.ts';
import { firstThatFits, placeText } from './text.ts';

const BOX: Box = { x: 100, y: 20, width: 100, height: 40 };
const LONG = 'a sentence that is far too long';

test('fractions share what fixed tracks and gaps leave', () => {
  const { a, b, c } = columns(BOX, { a: 10, b: '1fr', c: '3fr' }, 5);
  expect([a, b, c].flatMap(xRange)).toEqual([100, 110, 115, 135, 140, 200]);
  expect(rows(BOX, 2).flatMap(yRange)).toEqual([20, 40, 40, 60]);
});

test('a box touches a side from within or from outside', () => {
  expect(inside(BOX, 'bottom-right', [10, 4])).toMatchObject({ x: 190, y: 56 });
  expect(beside(BOX, 'left', [10, 4], 5)).toMatchObject({ x: 85, y: 38 });
});

test('a line stops at the edges of boxes, and only the last leg of an arrow has a head', () => {
  expect(line(BOX, boxAt([150, 140], [20, 20]))).toMatchObject({
    start: [150, 60],
    end: [150, 130],
  });
  expect(ungroup([arrow(BOX, [250, 90], { via: [[250, 40]] })])).toEqual([
    { kind: 'line', start: [200, 40], end: [250, 40] },
    { kind: 'arrow', start: [250, 40], end: [250, 90] },
  ]);
});

test.each([
  ['wide', BOX],
  ['narrow', { x: 20, y: 100, width: 40, height: 100 }],
] as const)('turning swaps the axes only on a phone: %s', (layout, box) => {
  const { shapes } = createSketch(({ turn }) => turn(group(rectangle(BOX), {})), layout, 300);
  expect(ungroup(shapes)).toMatchObject([{ box }]);
});

test('an axis labels a value at its position', () => {
  const shapes = listShapes(axis(scaleLinear([0, 10], xRange(BOX)), BOX, 'bottom', { ticks: [5] }));
  expect(shapes.at(-1)).toMatchObject({ text: '5', box: { x: 150 } });
});

test('a wording has to fit in width and in height', () => {
  const text = firstThatFits(LONG, ['a', 'b', 'c'], 'short', 's');
  expect(placeText({ kind: 'card', box: BOX, text }, 'wide')).toMatchObject([{ text: 'short' }]);
});

test.each<[string, Drawing]>([
  ['leaves the picture', label([0, 20], 'edge')],
  ['leaves the picture', label([Number.NaN, 20], 'nowhere')],
  ['leaves its box', card(BOX, LONG)],
  ['wider than its machine', [machine(BOX, 'Client'), machine(BOX, 'Client', { width: 80 })]],
  ['overlaps', [label(BOX, 'one'), group(label(BOX, 'two'), {})]],
  ['partly behind', [label([100, 40], 'covered'), rectangle(BOX)]],
])('the check reports “%s”', (fault, drawing) => {
  expect(listTextFaults(createSketch(() => drawing, 'wide', 100))).toEqual([
    expect.stringContaining(fault),
  ]);
});

test('a card may lie on another', () => {
  const sketch = createSketch(() => [card(BOX, 'old'), card(BOX, 'new')], 'wide', 100);
  expect(listTextFaults(sketch)).toEqual([]);
});
