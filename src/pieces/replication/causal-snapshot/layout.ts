import { scaleLinear } from 'd3-scale';
import {
  type Box,
  beside,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { type CutState, SHARDS } from './engine.ts';

export const END = 6;
const WRITE: Size = [76, 22];
const WRITE_INDENT = 2;
const RESULT_MARGIN = 3;
const RESULT_GAP = 8;

/** Sides of a box along the time axis, and towards and away from the primary. */
const SIDES = {
  wide: { earlier: 'left', later: 'right', near: 'top', far: 'bottom' },
  narrow: { earlier: 'top', later: 'bottom', near: 'left', far: 'right' },
} as const;

/** The canvas with its lanes. Time runs to the right in a lane, which `locate` turns on a phone. */
export interface CutLayout extends Canvas {
  readonly side: (typeof SIDES)[keyof typeof SIDES];
  readonly primary: Box;
  readonly shards: readonly Box[];
  /** Lanes of a read's tag, and of its handle. */
  readonly tags: Box;
  readonly handles: Box;
  /** Boxes of the footer, which is never turned. */
  readonly reader: Box;
  readonly results: readonly Box[];
  /** Returns the cross-section of a lane at a time. */
  locate(time: number, lane: Box): Box;
}

export function layOutCuts(canvas: Canvas): CutLayout {
  const { pick, turnBox } = canvas;
  const area = turnBox(canvas);
  const { primary, network, shards, margin } = rows(area, {
    primary: pick(44, 88),
    network: pick(51, 36),
    shards: pick(158, 220),
    margin: pick(26, 4),
  });
  const { run } = columns(area, { names: pick(110, 44), run: END * pick(98, 46) });
  const toPosition = scaleLinear([0, END], xRange(run));
  const { footer } = rows(inset(canvas, RESULT_MARGIN), { lanes: '1fr', footer: 96 });
  const { reader, results } = columns(footer, { reader: 100, results: '1fr' }, RESULT_GAP);
  return {
    ...canvas,
    side: SIDES[canvas.layout],
    primary,
    shards: rows(shards, SHARDS.length, pick(28, 20)),
    tags: pick(margin, network),
    handles: enclose(pick(shards, network), margin),
    reader,
    results: pick(columns(results, 3, RESULT_GAP), [footer]),
    locate: (time, lane) => turnBox(cell(toPosition(time), lane)),
  };
}

/** Places T1 before its commit and T2 after its own, so that the two cards never touch. */
export function placeCommit(
  { pick, locate, primary, side }: CutLayout,
  { events }: CutState,
  writer: number,
): Box {
  const isFirst = writer === 1;
  const time = isFirst ? 1 : events.lastIndexOf('commit') + 1;
  const size: Size = pick([isFirst ? 148 : 104, 30], [84, 38]);
  const gap = isFirst ? pick(-34, 9) : -2;
  return beside(locate(time, primary), isFirst ? side.earlier : side.later, size, gap);
}

/** Places a write in the queue below its transaction. */
export function placeInFlight(layout: CutLayout, state: CutState, shard: number): Box {
  const { pick, side } = layout;
  const { writer } = SHARDS[shard]!;
  const [queueGap, writeGap] = pick([12, 4], [2, 2]);
  if (SHARDS[shard - 1]?.writer === writer)
    return beside(placeInFlight(layout, state, shard - 1), side.later, WRITE, writeGap);
  const commit = inset(placeCommit(layout, state, writer), WRITE_INDENT, 0);
  return beside(inside(commit, pick('bottom-left', 'bottom'), WRITE), 'bottom', WRITE, queueGap);
}
