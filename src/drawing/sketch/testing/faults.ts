import { PAINTS } from '../../paints.ts';
import { measureText } from '../../text-width.ts';
import type { Box } from '../boxes.ts';
import type { Sketch } from '../canvas.ts';
import { MACHINE } from '../layouts.ts';
import { overlap, TOLERANCE } from '../overlap.ts';
import { type Shape, ungroup } from '../shapes.ts';
import { fitsIn, type PlacedLine, placeText } from '../text.ts';

/** Font sizes of a machine's name, as in `SketchMark.svelte`. */
const NAME_FONT_PX = { small: 13, large: 17 } as const;

const formatBox = ({ x, y, width, height }: Box): string =>
  `(x ${x.toFixed()} to ${(x + width).toFixed()}, y ${y.toFixed()} to ${(y + height).toFixed()})`;
const quote = ({ text, bounds }: PlacedLine): string => `“${text}” ${formatBox(bounds)}`;

/** Returns the box in which a shape hides what is behind it. */
function findCover(shape: Shape): Box | null {
  if (shape.kind !== 'card' && shape.kind !== 'rectangle') return null;
  return PAINTS[shape.paint ?? 'plain'].fill === 'none' ? null : shape.box;
}

function listNameFaults(shape: Shape): readonly string[] {
  if (shape.kind !== 'machine') return [];
  const { name, width = MACHINE.width } = shape;
  const fontSize = NAME_FONT_PX[width < 2 * MACHINE.width ? 'small' : 'large'];
  const needed = measureText(name, fontSize, { isBold: true });
  if (needed <= width + TOLERANCE) return [];
  return [`“${name}” (${needed.toFixed()} px) is wider than its machine (${width} px)`];
}

/** Lists a sketch's clipped and overlapping text. A card may hide a line, but not a part of one. */
export function listTextFaults({ canvas, shapes }: Sketch): readonly string[] {
  const faults: string[] = ungroup(shapes).flatMap(listNameFaults);
  let visible: PlacedLine[] = [];
  for (const shape of ungroup(shapes)) {
    const cover = findCover(shape);
    if (cover) {
      const covered = visible.filter(({ bounds }) => overlap(bounds, cover));
      for (const line of covered)
        if (!fitsIn(line.bounds, cover, TOLERANCE))
          faults.push(`${quote(line)} is partly behind a box ${formatBox(cover)}`);
      visible = visible.filter((line) => !covered.includes(line));
    }
    if (!('text' in shape)) continue;
    for (const line of placeText(shape, canvas.layout)) {
      if (!fitsIn(line.bounds, canvas, TOLERANCE)) faults.push(`${quote(line)} leaves the picture`);
      else if (!fitsIn(line.bounds, shape.box, TOLERANCE))
        faults.push(`${quote(line)} leaves its box ${formatBox(shape.box)}`);
      for (const other of visible)
        if (overlap(line.bounds, other.bounds))
          faults.push(`${quote(line)} overlaps ${quote(other)}`);
      visible.push(line);
    }
  }
  return faults;
}
