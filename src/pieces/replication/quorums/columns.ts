import type { FrameOf } from '#core/engine.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import type { quorumEngine } from './engine.ts';
import type { Operation, QuorumState } from './model.ts';

export const CARD_WIDTH = 98;
export const LANE_START: Readonly<Record<Layout, number>> = { wide: 96, narrow: 32 };

/** One operation on the time axis, with the state after it. */
export interface Column {
  readonly index: number;
  readonly x: number;
  readonly state: QuorumState;
}

/** Room that an operation needs on each side, and the row of its card. */
const SPACE: Readonly<
  Record<Operation['kind'], readonly [margin: number, row?: 'reader' | 'writer']>
> = {
  start: [46],
  write: [34, 'writer'],
  'refused-write': [28, 'writer'],
  handoff: [30, 'writer'],
  read: [30, 'reader'],
  'refused-read': [28, 'reader'],
  repair: [22],
  cut: [5],
  heal: [3],
};

function placeFrom(
  canvas: Canvas,
  states: readonly QuorumState[],
  first: number,
): readonly Column[] {
  const columns: Column[] = [{ index: first, x: LANE_START[canvas.layout], state: states[first]! }];
  const nextCard = { reader: 0, writer: 0 };
  let end = LANE_START[canvas.layout] + SPACE.start[0];
  for (let index = first + 1; index < states.length; index++) {
    const state = states[index]!;
    const [margin, row] = SPACE[state.last.kind];
    const x = Math.max(end + margin, row ? nextCard[row] : 0);
    if (row) nextCard[row] = x + CARD_WIDTH + 3;
    end = x + margin;
    columns.push({ index, x, state });
  }
  return columns;
}

/** Places as many of the latest operations as fit. The first column is the state before them. */
export function placeColumns(
  canvas: Canvas,
  frames: readonly FrameOf<typeof quorumEngine>[],
): readonly Column[] {
  // A lost message replaces the write that it belongs to.
  const states = frames
    .filter((_, i) => frames[i + 1]?.action?.type !== 'lose')
    .map(({ state }) => state);
  for (let first = 0; ; first++) {
    const columns = placeFrom(canvas, states, first);
    if (columns.at(-1)!.x + CARD_WIDTH / 2 < canvas.width) return columns;
  }
}
