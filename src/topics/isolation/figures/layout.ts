import type { ConsolesView } from './consoles-view.ts';

/** Geometry of a console: `x` and `width` in percent of the stage, the rest in CSS pixels. */
export interface ConsoleBox {
  readonly x: number;
  readonly width: number;
  readonly y: number;
  readonly height: number;
  readonly headerHeight: number;
  readonly lineHeight: number;
}

/** Responsive variant: consoles on either side (`wide`) or on top (`narrow`). */
export type Layout = 'wide' | 'narrow';
export const LAYOUTS: readonly Layout[] = ['wide', 'narrow'];

const COLUMNS = {
  wide: { x: [0, 76], width: 24, gap: 10 },
  narrow: { x: [0, 51.5], width: 48.5, gap: 5 },
};

/** Places the consoles in two columns, the first on the left. */
export function layOutConsoles(
  lineCounts: readonly number[],
  layout: Layout,
  top: number,
  height: number,
): readonly ConsoleBox[] {
  const { x, width: columnWidth, gap } = COLUMNS[layout];
  const isSingleRow = lineCounts.length < 3;
  const maxLines = Math.max(...lineCounts);
  return lineCounts.map((lineCount, txn) => {
    const column = lineCounts.filter((_, other) => other % 2 === txn % 2);
    const above = column.slice(0, Math.floor(txn / 2));
    const at = { x: x[txn % 2]!, width: columnWidth };
    if (layout === 'narrow') {
      const [headerHeight, lineHeight] = [isSingleRow ? 34 : 29, 21];
      const boxHeight = (count: number) =>
        headerHeight + (isSingleRow ? maxLines : count) * lineHeight + 4;
      const y = above.reduce((sum, count) => sum + boxHeight(count) + gap, top);
      return { ...at, y, height: boxHeight(lineCount), headerHeight, lineHeight };
    }
    const boxHeight = (height + gap) / column.length - gap;
    const headerHeight = isSingleRow ? 70 : 50;
    const lineHeight = Math.min(
      64,
      (boxHeight - headerHeight - 6) / (isSingleRow ? maxLines : lineCount),
    );
    return {
      ...at,
      y: top + above.length * (boxHeight + gap),
      height: boxHeight,
      headerHeight,
      lineHeight,
    };
  });
}

/**
 * Geometry of the rows, between or below the consoles: `x` and `width` in percent, heights in CSS
 * pixels.
 */
export const ROW_METRICS = {
  wide: { x: 34, width: 32, titleHeight: 18, versionHeight: 34 },
  narrow: { x: 12, width: 76, titleHeight: 16, versionHeight: 23 },
};

/** Distance of the first rw-conflict arrow from the last version, and of arrows from each other. */
export const NARROW_ARROWS = { gap: 15, pitch: 19 };

/** Returns the y of each version by ID: below its row's name, newest on top. */
export function layOutVersions(
  { rows }: ConsolesView,
  boxes: readonly ConsoleBox[],
  layout: Layout,
): ReadonlyMap<number, number> {
  const { titleHeight, versionHeight } = ROW_METRICS[layout];
  const tops = new Map<number, number>();
  let y = layout === 'wide' ? boxes[0]!.y : Math.max(...boxes.map((box) => box.y + box.height)) + 6;
  for (const row of rows) {
    y += titleHeight;
    for (const { id } of row.versions) {
      tops.set(id, y);
      y += versionHeight + 4;
    }
    y += 6;
  }
  return tops;
}

/** Returns the height that a view takes in the narrow layout, in CSS pixels. */
export function measureNarrowLayout(view: ConsolesView): number {
  const boxes = layOutConsoles(
    view.consoles.map(({ lines }) => lines.length),
    'narrow',
    0,
    0,
  );
  const lastVersion = Math.max(boxes[0]!.height, ...layOutVersions(view, boxes, 'narrow').values());
  const { gap, pitch } = NARROW_ARROWS;
  return lastVersion + ROW_METRICS.narrow.versionHeight + gap + pitch * view.rwConflicts.length;
}

/** Returns the least height of a view in the wide layout, in CSS pixels. */
export function measureWideLayout(view: ConsolesView): number {
  const lineCounts = view.consoles.map(({ lines }) => lines.length);
  const versions = layOutVersions(view, layOutConsoles(lineCounts, 'wide', 0, 0), 'wide');
  const rowsBottom = Math.max(0, ...versions.values()) + ROW_METRICS.wide.versionHeight + 4;
  // Every line of a console has room for two rows of text.
  const consolesHeight = lineCounts.length < 3 ? 76 + 44 * Math.max(...lineCounts) : 240;
  return Math.max(consolesHeight, rowsBottom + (view.rwConflicts.length + 0.5) * 30);
}

/**
 * Returns the SVG path of a transaction's marker, centred on the origin: circle, square, triangle
 * or diamond.
 */
export function getMarkerPath(txn: number, size: number): string {
  const [s, t] = [size, size * 1.2];
  return [
    `M${-s} 0a${s} ${s} 0 1 0 ${2 * s} 0a${s} ${s} 0 1 0 ${-2 * s} 0z`,
    `M${-s} ${-s}H${s}V${s}H${-s}z`,
    `M0 ${-t}L${t} ${s}H${-t}z`,
    `M0 ${-t}L${t} 0L0 ${t}L${-t} 0z`,
  ][txn % 4]!;
}
