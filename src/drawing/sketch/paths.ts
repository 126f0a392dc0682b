import { anchor, type Box, between, type Point } from './boxes.ts';

/** Returns the corners of a bracket that fills a box and is open at the top. */
export const traceBracket = (box: Box): readonly Point[] =>
  (['top-left', 'bottom-left', 'bottom-right', 'top-right'] as const).map((corner) =>
    anchor(box, corner),
  );

/** Returns an S-shaped path that starts and ends in the given direction. */
export function traceLink(from: Point, to: Point, direction: 'across' | 'down'): string {
  const [middleX, middleY] = between(from, to);
  const getControl = ([x, y]: Point): Point =>
    direction === 'across' ? [middleX, y] : [x, middleY];
  return `M${from}C${getControl(from)} ${getControl(to)} ${to}`;
}
