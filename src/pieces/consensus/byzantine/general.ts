import type { Point } from '#drawing/sketch/boxes.ts';
import { type Drawing, machine, shade } from '#drawing/sketch/shapes.ts';
import { NAMES } from './model.ts';

/** Draws a node as a machine, which has horns if it is a traitor. */
export function drawGeneral(
  [x, y]: Point,
  general: number,
  isTraitor: boolean,
  id?: string,
): Drawing {
  const body = machine([x, y], NAMES[general]!, { paint: isTraitor ? 'bad' : 'plain', id });
  const horns = `M${x - 11} ${y - 14}l-4 -14l13 11zM${x + 11} ${y - 14}l4 -14l-13 11z`;
  return isTraitor ? [shade(horns, { paint: 'failed' }), body] : [body];
}
