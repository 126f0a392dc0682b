import type { TreeRow, TreeRows } from './rows.ts';

/** Position and scale of a tree's outline in a picture. */
export interface TreeLayout {
  /** Left edge, in percent of the width. */
  readonly left: number;
  /** Top edge, in CSS pixels like `rowHeight`. */
  readonly top: number;
  readonly rowHeight: number;
}

/** Returns the row height at which the root and `rows` rows fit into `height` pixels. */
export const fitRowHeight = (height: number, rows: number): number =>
  Math.min(28, height / (rows + 1));

/** Returns the horizontal position for a depth, in percent of the width. */
export const getNodeX = ({ left }: TreeLayout, depth: number, { maxDepth }: TreeRows): number =>
  left + 1.5 + depth * Math.min(7, 30 / (maxDepth + 1));

export const getRowY = ({ top, rowHeight }: TreeLayout, row: number): number =>
  top + (row + 1.2) * rowHeight;

/** Returns the horizontal shift in pixels that left-aligns a tile of several letters. */
export const getTileOffset = ({ rowHeight }: TreeLayout, { letters }: TreeRow): number =>
  letters.length > 1 ? letters.length * 0.3 * Math.max(12, rowHeight * 0.54) : 0;
