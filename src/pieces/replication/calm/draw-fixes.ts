import {
  anchor,
  between,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';

/** Draws one way to wait for the removal, as a small sequence diagram. */
export function drawFix(canvas: Canvas, fix: 'coordinate' | 'manifest'): Drawing {
  const isFirst = fix === 'coordinate';
  const { pick } = canvas;
  const area = inside(inset(canvas, pick(0, 2), 2), 'bottom', [canvas.width, pick(120, 180)]);
  const panel = pick(columns, rows)(area, { coordinate: '1fr', manifest: '1fr' }, pick(8, 4))[fix];
  const row = rows(inset(panel, 8, 1), {
    title: 22,
    gap: pick(12, 0),
    a: 22,
    messages: '1fr',
    b: 22,
  });
  const { name, checkout, wait, shipment } = columns(
    row.a,
    { name: 18, checkout: 72, wait: '1fr', shipment: 78 },
    2,
  );
  const laneB = cell(enclose(checkout, shipment), row.b);
  const asked = between(anchor(laneB, 'left'), anchor(laneB, 'right'), isFirst ? 0.37 : 0.14);
  return [
    rectangle(panel, { paint: 'well' }),
    label(
      row.title,
      isFirst
        ? 'Fix 1: coordinate, by asking every replica'
        : 'Fix 2: a manifest lists the three updates',
      { anchor: 'start', isBold: true },
    ),
    label(name, 'A'),
    label(cell(name, row.b), 'B'),
    line(anchor(laneB, 'left'), anchor(laneB, 'right'), { paint: 'soft' }),
    card(checkout, 'checkout', { paint: 'accent' }),
    card(wait, 'waits', { isDashed: true }),
    card(shipment, 'ships pen', { paint: 'done' }),
    isFirst && arrow(anchor(checkout, 'bottom-right'), anchor(asked, 'top-left', 2)),
    label(anchor(checkout, 'bottom', 13), isFirst ? 'more?' : 'has 2 of 3'),
    arrow(asked, anchor(shipment, 'bottom-left', 2)),
    label(anchor(laneB, 'top-right'), isFirst ? '−book, no more' : '−book: 3 of 3', {
      anchor: 'end',
    }),
  ];
}
