import { PAINTS } from '../paints.ts';
import type { Style } from './shapes.ts';

/** Returns the SVG attributes of a shape's line or outline. */
export const getStroke = ({
  paint = 'plain',
  outline = paint,
  isBold,
  isDashed,
  thickness,
}: Style) => ({
  style: `stroke: ${PAINTS[outline].line}`,
  'stroke-width': thickness ?? (isBold ? 2 : 1),
  'stroke-dasharray': isDashed ? '4 3' : undefined,
});
