import type { Box } from './boxes.ts';
import type { Canvas } from './canvas.ts';
import { type Drawing, listShapes, type Shape, ungroup } from './shapes.ts';
import { placeText } from './text.ts';

/** Letters do not fill their advance width or their font's height, so bounds may cross this far. */
export const TOLERANCE = 1.5;

export const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > TOLERANCE &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > TOLERANCE;

/** Leaves out each label that a card or a label of `front` would overlap. */
export function omitCovered({ layout }: Canvas, drawing: Drawing, front: Drawing): Drawing {
  const listBounds = (shape: Shape): readonly Box[] =>
    shape.kind === 'label' ? placeText(shape, layout).map(({ bounds }) => bounds) : [];
  const covers = ungroup(listShapes(front)).flatMap((shape) =>
    shape.kind === 'card' ? [shape.box] : listBounds(shape),
  );
  const isCovered = (bounds: Box): boolean => covers.some((cover) => overlap(bounds, cover));
  return listShapes(drawing).filter((shape) => !listBounds(shape).some(isCovered));
}
