import { FITTED_WIDTH, type Layout } from '#drawing/fitted.ts';
import {
  GAME_COUNT,
  hasFailed,
  MODEL_SIZE,
  type RandomGame,
} from '../../engine/random-games/games.ts';

/** Layout of the small boards. A few paths draw all of them, since elements for each would be slow. */

type Point = readonly [x: number, y: number];

export interface Grid {
  readonly size: readonly [width: number, height: number];
  readonly columns: number;
  /** Distance from one small board to the next, across and down. */
  readonly pitch: Point;
  /** Distance between two boards, and between the centres of two pieces. */
  readonly gap: number;
  readonly piecePitch: number;
  /** Whether ballots run downwards, as on the real board of a phone. */
  readonly isTurned: boolean;
}

/** Each is as high as the real board, which takes its place. */
export const GRIDS: Readonly<Record<Layout, Grid>> = {
  wide: {
    size: [FITTED_WIDTH.wide, 330],
    columns: 20,
    pitch: [37.2, 33],
    gap: 4,
    piecePitch: 8.4,
    isTurned: false,
  },
  narrow: {
    size: [FITTED_WIDTH.narrow, 334],
    columns: 15,
    pitch: [24.4, 23.8],
    gap: 2.6,
    piecePitch: 6.2,
    isTurned: true,
  },
};

const getCentre = ({ columns, pitch }: Grid, index: number): Point => [
  ((index % columns) + 0.5) * pitch[0],
  (Math.floor(index / columns) + 0.5) * pitch[1],
];

const round = (length: number): number => Math.round(length * 10) / 10;

/** Returns the outline of one small board. */
export function drawTile(grid: Grid, index: number): string {
  const [x, y] = getCentre(grid, index);
  const [width, height] = grid.pitch.map((pitch) => round(pitch - grid.gap - 8)) as [
    number,
    number,
  ];
  const corner = (dx: number, dy: number): string => `a4 4 0 0 1 ${dx} ${dy}`;
  return `M${round(x - width / 2)} ${round(y - height / 2 - 4)}h${width}${corner(4, 4)}v${height}${corner(-4, 4)}h${-width}${corner(-4, -4)}v${-height}${corner(4, -4)}`;
}

export interface PiecePath {
  readonly value: number;
  /** `failed` marks the pieces of a ballot that has chosen, in a game with two chosen values. */
  readonly kind: 'accepted' | 'chosen' | 'failed';
  /** A point for each piece, to which the stroke's cap gives its shape. */
  path: string;
}

export interface GridView {
  readonly passed: string;
  readonly failed: string;
  readonly pieces: readonly PiecePath[];
}

const KINDS = ['accepted', 'chosen', 'failed'] as const;

/** Draws all games after a number of moves. */
export function drawGrid(grid: Grid, games: readonly RandomGame[], moveCount: number): GridView {
  const tiles = { passed: '', failed: '' };
  const pieces = KINDS.flatMap((kind) =>
    Array.from({ length: MODEL_SIZE.values }, (_, value): PiecePath => ({ value, kind, path: '' })),
  );
  for (const [index, game] of games.entries()) {
    const isFailed = hasFailed(game, moveCount);
    const [x, y] = getCentre(grid, index);
    tiles[isFailed ? 'failed' : 'passed'] += drawTile(grid, index);
    for (const move of game.moves.slice(0, moveCount)) {
      if (move.type !== 'vote') continue;
      const isChosen = (game.chosenAfter[move.ballot] ?? Infinity) <= moveCount;
      const kind = isChosen ? (isFailed ? 'failed' : 'chosen') : 'accepted';
      const [column, row] = grid.isTurned ? [move.member, move.ballot] : [move.ballot, move.member];
      const { piecePitch } = grid;
      pieces.find((each) => each.kind === kind && each.value === move.value)!.path +=
        `M${round(x + (column - 1) * piecePitch)} ${round(y + (row - 1) * piecePitch)}h.01`;
    }
  }
  return { ...tiles, pieces };
}

/**
 * Finds the game at a point; `null` if there is none. A failure within `reach` of the point takes
 * precedence, because a finger is wider than a small board.
 */
export function findGameAt(
  grid: Grid,
  [x, y]: Point,
  failures: readonly number[],
  reach: number,
): number | null {
  const getDistance = (index: number): number => {
    const [centreX, centreY] = getCentre(grid, index);
    return Math.hypot(centreX - x, centreY - y);
  };
  const [nearest] = failures.toSorted((a, b) => getDistance(a) - getDistance(b));
  if (nearest !== undefined && getDistance(nearest) < reach) return nearest;
  const column = Math.min(grid.columns - 1, Math.floor(x / grid.pitch[0]));
  const index = Math.floor(y / grid.pitch[1]) * grid.columns + column;
  return index >= 0 && index < GAME_COUNT ? index : null;
}
