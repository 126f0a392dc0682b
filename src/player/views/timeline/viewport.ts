import { type Axis, type Column, type FrameRange, listVisible, locateFrame } from './columns.ts';
import type { History } from './history.ts';
import type { Plot } from './plot.ts';

/** The visible part of a run, from which each layer of the picture is laid out. */
export interface Viewport {
  readonly history: History;
  readonly plot: Plot;
  readonly axis: Axis;
  /** Current frame, which is fractional while a step is animated. */
  readonly now: number;
  /** Position along the picture at which the axis starts; before the picture if it is scrolled. */
  readonly origin: number;
  readonly columns: readonly Column[];
  readonly range: FrameRange;
}

/** Creates the viewport of an axis that is scrolled by `offset` pixels. */
export function createViewport(
  parts: Pick<Viewport, 'history' | 'plot' | 'axis' | 'now'>,
  offset: number,
): Viewport {
  const { plot, axis } = parts;
  const columns = listVisible(axis, plot.room, offset);
  const range = { first: columns[0]?.first ?? 0, last: columns.at(-1)?.last ?? 0 };
  return { ...parts, origin: plot.start - offset, columns, range };
}

/** Returns the position of a frame along the picture. */
export const getAlong = ({ axis, origin }: Viewport, frame: number): number =>
  origin + locateFrame(axis, frame);

/** Tests whether a frame is visible and has a column of its own. */
export const isShown = ({ axis, range }: Viewport, frame: number): boolean =>
  range.first <= frame && frame <= range.last && !axis.byFrame[Math.ceil(frame)]!.band;
