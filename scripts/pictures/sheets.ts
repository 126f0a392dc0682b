import sharp, { type OverlayOptions } from 'sharp';

/** Width and greatest height of a sheet, in pixels. Only a single row may be higher. */
export const SHEET_SIZE = 1500;
const GAP = 8;
const LABEL_HEIGHT = 22;

export interface Tile {
  readonly label: string;
  /** `null` leaves the place empty. */
  readonly png: Buffer | null;
}

export interface SheetLayout {
  height: number;
  /** Index of each tile, and the corner of its label. */
  readonly places: { readonly index: number; readonly left: number; readonly top: number }[];
}

const getTileWidth = (columns: number): number => Math.floor((SHEET_SIZE - GAP) / columns) - GAP;

/** Arranges tiles of the given heights in rows, and puts each row on the first sheet with room. */
export function layOutSheets(heights: readonly number[], columns: number): readonly SheetLayout[] {
  const sheets: SheetLayout[] = [];
  for (let first = 0; first < heights.length; first += columns) {
    const row = heights.slice(first, first + columns);
    const rowHeight = LABEL_HEIGHT + Math.max(...row) + GAP;
    let sheet = sheets.find(({ height }) => height + rowHeight <= SHEET_SIZE);
    if (!sheet) {
      sheet = { height: 0, places: [] };
      sheets.push(sheet);
    }
    for (const column of row.keys()) {
      const left = GAP + column * (getTileWidth(columns) + GAP);
      sheet.places.push({ index: first + column, left, top: sheet.height });
    }
    sheet.height += rowHeight;
  }
  return sheets;
}

const drawLabel = (label: string, width: number): Buffer =>
  Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${LABEL_HEIGHT}">
    <text y="16" font-family="sans-serif" font-size="14">${label}</text></svg>`);

async function getScaledHeight({ png }: Tile, tileWidth: number): Promise<number> {
  if (!png) return 0;
  const { width, height } = await sharp(png).metadata();
  return Math.ceil((height * tileWidth) / width);
}

/** Writes `<prefix>-001.png` and so on. Returns the labels on each sheet, by its file. */
export async function writeSheets(
  tiles: readonly Tile[],
  columns: number,
  prefix: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const width = getTileWidth(columns);
  const heights = await Promise.all(tiles.map((tile) => getScaledHeight(tile, width)));
  const contents = new Map<string, readonly string[]>();
  for (const { height, places } of layOutSheets(heights, columns)) {
    const layers: OverlayOptions[] = [];
    for (const { index, left, top } of places) {
      const { label, png } = tiles[index]!;
      layers.push({ input: drawLabel(label, width), left, top });
      if (!png) continue;
      const input = await sharp(png).resize(width).png({ compressionLevel: 0 }).toBuffer();
      layers.push({ input, left, top: top + LABEL_HEIGHT });
    }
    const file = `${prefix}-${String(contents.size + 1).padStart(3, '0')}.png`;
    await sharp({ create: { width: SHEET_SIZE, height, channels: 3, background: '#ccc' } })
      .composite(layers)
      .png({ compressionLevel: 3 })
      .toFile(file);
    const labels = places.map(({ index }) => tiles[index]!.label);
    contents.set(file, labels);
  }
  return contents;
}
