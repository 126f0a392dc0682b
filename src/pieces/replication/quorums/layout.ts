import {
  type Box,
  boxAt,
  cell,
  centre,
  inset,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';

export const HEIGHT = 368;
const CARD_HEIGHT = 40;
const NODE_HEIGHT = 32;
const NODE_GAP = 10;
const GAP = 4;
const VERSION: Size = [27, 26];

const area = inset({ x: 0, y: 0, width: 0, height: HEIGHT }, 0, GAP / 2);
const parts = rows(area, { reader: CARD_HEIGHT, network: '1fr', writer: CARD_HEIGHT }, GAP);

/** Rows of both layouts. They have no width, so cross them with a column. */
export const ROW = {
  ...parts,
  ...rows(parts.network, {
    quorumSize: 28,
    nearReader: 2 * NODE_HEIGHT + NODE_GAP,
    abovePartition: 24,
    belowPartition: 14,
    nearWriter: NODE_HEIGHT,
    gap: 18,
    fallbacks: 2 * NODE_HEIGHT + NODE_GAP,
    timeNote: '1fr',
  }),
};

/** Row of each node. */
export const LANES: readonly Box[] = [
  ...rows(ROW.nearReader, 2, NODE_GAP),
  ROW.nearWriter,
  ...rows(ROW.fallbacks, 2, NODE_GAP),
];

export const locate = (x: number, node: number): Point => centre(cell(x, LANES[node]!));
export const placeVersion = (x: number, node: number): Box => boxAt(locate(x, node), VERSION);
