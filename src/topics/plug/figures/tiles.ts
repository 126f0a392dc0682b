import { toPercent } from '#drawing/percent.ts';
import { isDamaged, type Verdict } from '../engine/verdict.ts';

/** Grid of tiles over the whole width of a picture. */
export interface TileGrid {
  readonly columns: number;
  /** Distance between the tops of two rows, in CSS pixels. */
  readonly pitch: number;
}

const GAP = { x: 0.012, y: 8 };

/** Creates a grid of two rows with at least five columns. */
export const createGrid = (count: number, height: number): TileGrid => ({
  columns: Math.max(5, Math.ceil(count / 2)),
  pitch: (height + GAP.y) / 2,
});

export function getTileBox({ columns, pitch }: TileGrid, index: number) {
  const width = (1 + GAP.x) / columns - GAP.x;
  return {
    x: toPercent((index % columns) * (width + GAP.x)),
    y: Math.floor(index / columns) * pitch,
    width: toPercent(width),
    centre: toPercent(width / 2),
    height: pitch - GAP.y,
  };
}

export function getTone(verdict: Verdict): 'good' | 'bad' | 'neutral' {
  if (verdict === 'new') return 'good';
  return isDamaged(verdict) ? 'bad' : 'neutral';
}
