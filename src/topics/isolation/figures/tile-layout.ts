import type { ConsoleBox, Layout } from './layout.ts';

export const COMPACT_GRID_HEIGHT_PX = 78;

/** Lays out small tiles: `x` and `width` in percent, `y` and `height` in CSS pixels. */
export function layOutCompactGrid(tiles: readonly { readonly orders: number }[]) {
  const count = tiles.length;
  // A tile for several interleavings needs room for their count.
  const hasGroups = tiles.some(({ orders }) => orders > 1);
  const columns = hasGroups ? 6 : count > 20 ? 14 : 10;
  const pitch = Math.min(39, COMPACT_GRID_HEIGHT_PX / Math.ceil(count / columns));
  return {
    isDense: hasGroups || pitch < 30,
    getBox: (i: number) => ({
      x: ((i % columns) * 100.8) / columns,
      y: Math.floor(i / columns) * pitch,
      width: 92 / columns,
      height: pitch - (pitch > 30 ? 8 : 4),
    }),
  };
}

type TileBox = Pick<ConsoleBox, 'x' | 'width' | 'y' | 'height'>;

/** Metrics for four rows of five tiles: left edge, column `pitch`, `row` pitch and tile size. */
const GRID = {
  wide: { x: 26.5, pitch: 9.56, width: 8.76, row: 78, height: 62 },
  narrow: { x: 0, pitch: 20.3, width: 18.8, row: 48, height: 38 },
};

/** Places the tiles between or below the consoles; during a replay, in one row on top. */
export function layOutTiles(
  count: number,
  layout: Layout,
  consoles: readonly ConsoleBox[],
  isReplaying: boolean,
): readonly TileBox[] {
  const all = Array.from({ length: count }, (_, i) => i);
  if (isReplaying) {
    const pitch = 100 / count;
    // More than 24 tiles are too narrow for their marks.
    const height = layout === 'narrow' ? 12 : count > 24 ? 20 : 32;
    return all.map((i) => ({
      x: i * pitch,
      width: pitch * 0.9,
      y: layout === 'wide' ? 5 : 3,
      height,
    }));
  }
  const { x, pitch, width: tileWidth, row, height } = GRID[layout];
  const top = layout === 'wide' ? 0 : Math.max(...consoles.map((box) => box.y + box.height)) + 14;
  // Tiles shrink if there are more than twenty.
  const columns = count > 20 ? 10 : 5;
  const [scaleX, scaleY] = [5 / columns, 4 / Math.max(4, Math.ceil(count / columns))];
  return all.map((i) => ({
    x: x + (i % columns) * pitch * scaleX,
    width: tileWidth * scaleX,
    y: top + Math.floor(i / columns) * row * scaleY,
    height: height * scaleY,
  }));
}
