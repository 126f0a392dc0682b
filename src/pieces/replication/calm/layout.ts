import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  columns,
  inset,
  type Point,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';

const MESSAGE_HEIGHT = 24;
const QUERY_GAP = 4;
const PADDING = 8;
/** Distance by which a message in flight has left its sender. */
const FLIGHT = { ahead: 14, above: 12 } as const;

interface QueryBoxes {
  readonly panel: Box;
  readonly title: Box;
  readonly kind: Box;
  readonly bars: Box;
}

/** Boxes of the picture: A's two queries above the lanes of A and B. Time runs to the right. */
export interface CartLayout {
  readonly queries: readonly QueryBoxes[];
  readonly laneA: Box;
  readonly laneB: Box;
  readonly delayNote: Point;
  /** Position of an entry of A's log. */
  toX(entry: number): number;
  placeReceived(entry: number): Box;
  placeSent(update: number): Box;
  placeInFlight(update: number): Box;
}

function divideQuery({ pick }: Canvas, panel: Box): QueryBoxes {
  const { heading, bars } = rows(panel, { heading: pick(6, 22), bars: '1fr' });
  const { title, kind } = pick(
    rows(inset(panel, PADDING), { title: '1fr', kind: '1fr' }),
    columns(inset(heading, PADDING, 0), { title: 188, kind: '1fr' }),
  );
  return { panel, title, kind, bars };
}

export function layOutCart(canvas: Canvas): CartLayout {
  const { pick } = canvas;
  const row = rows(canvas, {
    queries: pick(116, 140),
    gap: pick(20, 28),
    a: MESSAGE_HEIGHT,
    network: pick(46, 40),
    aboveB: 14,
    b: MESSAGE_HEIGHT,
    belowB: 20,
  });
  const received = columns(row.a, { before: pick(210, 76), step: pick(88, 61) });
  const sent = columns(row.b, { before: pick(140, 52), step: pick(72, 42) });
  const { note } = columns(pick(row.aboveB, row.belowB), { before: pick(322, 52), note: '1fr' });
  const toX = scaleLinear(xRange(received.step));
  const toSentX = scaleLinear(xRange(sent.step));
  const receivedSize: Size = [pick(68, 58), MESSAGE_HEIGHT];
  const sentSize: Size = [pick(70, 40), MESSAGE_HEIGHT];
  return {
    queries: rows(row.queries, 2, QUERY_GAP).map((panel) => divideQuery(canvas, panel)),
    laneA: row.a,
    laneB: row.b,
    delayNote: anchor(note, 'left'),
    toX,
    placeReceived: (entry) => boxAt(cell(toX(entry), row.a), receivedSize),
    placeSent: (update) => boxAt(cell(toSentX(update), row.b), sentSize),
    placeInFlight: (update) =>
      beside(cell(toSentX(update) + FLIGHT.ahead, row.b), 'top', sentSize, FLIGHT.above),
  };
}
