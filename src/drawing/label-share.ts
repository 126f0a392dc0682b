import { type Layout, TIGHT_WIDTH_PX } from './sketch/layouts.ts';
import { measureText } from './text-width.ts';

const FONT_PX = 13;

/** Returns the fraction of an SVG picture's width that a small label needs, even if it is bold. */
export const measureShare = (text: string, layout: Layout): number =>
  measureText(text, FONT_PX, { isBold: true }) / TIGHT_WIDTH_PX[layout];
