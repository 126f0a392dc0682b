import type { Paint } from '../paints.ts';
import { type FontStyle, measureText } from '../text-width.ts';
import { type Box, centre, inset, xRange } from './boxes.ts';
import { type Layout, SKETCH_WIDTH, TIGHT_WIDTH_PX } from './layouts.ts';

export interface TextStyle extends FontStyle {
  /** Default: `middle`. */
  readonly anchor?: 'start' | 'middle' | 'end' | undefined;
  readonly isLarge?: boolean | undefined;
  readonly isStruck?: boolean | undefined;
  /** Whether a rim in the background's colour keeps the text legible over lines. */
  readonly hasHalo?: boolean | undefined;
  /** Distance between lines, in CSS pixels. Default: 17, or 21 for large text. */
  readonly lineHeight?: number | undefined;
}

interface StyledLine extends FontStyle {
  readonly text: string;
  readonly paint?: Paint | undefined;
}
export type Line = string | StyledLine;
type Lines = Line | readonly Line[];

/** One line, a list of lines, or the result of `firstThatFits`. */
export type Text = Lines | { readonly wordings: readonly Lines[] };

/** Text in a box. A box without width or height does not limit the text in that direction. */
export interface TextBlock extends TextStyle {
  readonly kind: 'label' | 'card';
  readonly box: Box;
  readonly text: Text;
}

export interface PlacedLine extends StyledLine {
  /** Position of the line's anchor. */
  readonly x: number;
  /** Room that the letters take at the layout's tight width. */
  readonly bounds: Box;
}

/** Font sizes at the tight widths, as in `SketchText.svelte`. */
const FONT_PX = { normal: 12, large: 16 } as const;
const LINE_HEIGHT_PX = { normal: 17, large: 21 } as const;
/** Distance of left- or right-aligned text from its card's edge. */
const CARD_PADDING = 8;
/** Least distance from the edge of a card at which a wording counts as fitting. */
const WORDING_MARGIN = 1;
const ANCHOR_FRACTIONS = { start: 0, middle: 0.5, end: 1 } as const;

/** Makes one line of a text bold, and optionally gives it another colour. */
export const bold = (text: string, paint?: Paint): Line => ({ text, isBold: true, paint });

/** Text that is the first of these wordings that fits its box, or else the last. */
export const firstThatFits = (...wordings: readonly Lines[]): Text => ({ wordings });

/** Returns the width of a line in units, at the layout's tight width. */
export function measureLine(text: string, layout: Layout, style: TextStyle = {}): number {
  const pixels = measureText(text, FONT_PX[style.isLarge ? 'large' : 'normal'], style);
  return (pixels * SKETCH_WIDTH[layout]) / TIGHT_WIDTH_PX[layout];
}

/** Tests whether bounds stay in a box, up to a tolerance. */
export function fitsIn(bounds: Box, { x, y, width, height }: Box, tolerance = 0.01): boolean {
  const inner = inset(bounds, tolerance);
  const fitsWidth = width === 0 || (inner.x >= x && inner.x + inner.width <= x + width);
  const fitsHeight = height === 0 || (inner.y >= y && inner.y + inner.height <= y + height);
  return fitsWidth && fitsHeight;
}

function placeLines(block: TextBlock, wording: Lines, layout: Layout): readonly PlacedLine[] {
  const { kind, box, anchor = 'middle', isMono, isLarge } = block;
  const size = isLarge ? 'large' : 'normal';
  const [height, pitch] = [FONT_PX[size], block.lineHeight ?? LINE_HEIGHT_PX[size]];
  const [left, right] = xRange(inset(box, kind === 'card' ? CARD_PADDING : 0));
  const x = left + (right - left) * ANCHOR_FRACTIONS[anchor];
  const lines: readonly Line[] = [wording].flat();
  const placed = lines.map((content, row) => {
    const isBold = block.isBold && (kind === 'label' || row === 0 || isMono);
    const line = { isBold, isMono, ...(typeof content === 'string' ? { text: content } : content) };
    const width = measureLine(line.text, layout, { ...line, isLarge });
    const y = centre(box)[1] + (row - (lines.length - 1) / 2) * pitch - height / 2;
    return { ...line, x, bounds: { x: x - width * ANCHOR_FRACTIONS[anchor], y, width, height } };
  });
  return placed.filter(({ text }) => text !== '');
}

/** Chooses a block's wording, and positions its lines. */
export function placeText(block: TextBlock, layout: Layout): readonly PlacedLine[] {
  const { text, box } = block;
  const margin = block.kind === 'card' ? WORDING_MARGIN : 0;
  const wordings = typeof text === 'object' && 'wordings' in text ? text.wordings : [text];
  const placed = wordings.map((wording) => placeLines(block, wording, layout));
  return (
    placed.find((lines) => lines.every(({ bounds }) => fitsIn(inset(bounds, -margin), box))) ??
    placed.at(-1) ??
    []
  );
}
