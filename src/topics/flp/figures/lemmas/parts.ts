import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  between,
  boxAt,
  centre,
  inset,
  inside,
  type Place,
  type Point,
  rows,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  label,
  listShapes,
  machine,
  type Shape,
  type Style,
  symbol,
} from '#drawing/sketch/shapes.ts';
import type { Valency } from '../../engine/valency.ts';

/** Shapes that the sketches of Lemma 3 share. */

/** A configuration: a white circle with an optional name, or the symbol of its valency. */
export interface Node {
  readonly look: Valency | 'unknown' | 'plain';
  /** Radius in CSS pixels. */
  readonly r: number;
  readonly name?: string | undefined;
  readonly isFaint?: boolean;
  /** Whether it has a red ring. */
  readonly isContradiction?: boolean;
}
export type NodeStyle = Node & Pick<Style, 'id' | 'from'>;

const HEADING_HEIGHT = 30;
const TITLE_HEIGHT = 24;
const LINE_HEIGHT = 16;
const CORNER_MARGIN = [8, 6] as const;
const PILL = { height: 21, minWidth: 20, padding: 8 } as const;
const PROCESS_WIDTH = 30;

export const BOLD = { isBold: true } as const;
const CARD = { isBold: true, thickness: 1 } as const;
export const TITLE = { isBold: true, isLarge: true } as const;

/** Returns the box below the heading. */
export const getBody = (canvas: Canvas): Box => rows(canvas, [HEADING_HEIGHT, '1fr'])[1];

/** Converts fractions of a box's width and height to a point. */
export const locate = (box: Box, x: number, y: number): Point => [
  scaleLinear(xRange(box))(x),
  scaleLinear(yRange(box))(y),
];

/** Locates a point in the body. `along` runs to the right, or on a phone downwards. */
export const flow = (canvas: Canvas, along: number, across: number): Point =>
  canvas.isNarrow ? locate(getBody(canvas), across, along) : locate(getBody(canvas), along, across);

export const drawNode = (place: Place, { id, from, ...node }: NodeStyle): Shape =>
  symbol(place, node, { id, from });

export const drawProcess = (place: Place, name: string, id: string): Shape =>
  machine(place, name, { id, width: PROCESS_WIDTH });

/** Draws an arrow that stops at a circle around `to`. */
export function drawEdge(from: Point, to: Point, radius: number, style: Style): Shape {
  const length = Math.hypot(to[0] - from[0], to[1] - from[1]);
  return arrow(from, between(to, from, radius / length), style);
}

/** Draws the name of an event, or a value, on a round background. */
export function drawPill(canvas: Canvas, place: Place, text: string, style?: Style): Shape {
  const width = Math.max(PILL.minWidth, canvas.measure(text, BOLD) + PILL.padding);
  return card(boxAt(place, [width, PILL.height]), text, { ...CARD, isRound: true, ...style });
}

export type Corner = `${'top' | 'bottom'}-${'left' | 'right'}`;

export function labelCorner(
  box: Box,
  corner: Corner,
  lines: readonly string[],
  style?: Style,
): Shape {
  const place = inside(inset(box, ...CORNER_MARGIN), corner, [0, lines.length * LINE_HEIGHT]);
  const alignment = corner.endsWith('left') ? 'start' : 'end';
  return label(centre(place), lines, {
    ...BOLD,
    anchor: alignment,
    lineHeight: LINE_HEIGHT,
    ...style,
  });
}

/** Draws the frame's title, and the tag that says whether it is computed or schematic. */
export function drawHeading(canvas: Canvas, title: string, protocol: string | null): Drawing {
  const [row] = rows(canvas, [TITLE_HEIGHT]);
  const computed = canvas.pick(
    `Computed: ${protocol?.toLowerCase().replace(' with timeout', '')}`,
    'Computed',
  );
  return [
    label(anchor(row, 'left'), title, { ...TITLE, anchor: 'start' }),
    label(anchor(row, 'right'), protocol ? computed : 'Schematic', {
      ...BOLD,
      anchor: 'end',
      paint: 'soft',
    }),
  ];
}

/** Names a line or text after its place, so that it fades instead of travelling. */
function nameByPlace(shape: Shape): Shape {
  if (shape.id) return shape;
  if ('start' in shape)
    return { ...shape, id: `${shape.start.map(Math.round)} to ${shape.end.map(Math.round)}` };
  if ('text' in shape)
    return { ...shape, id: `${shape.text} at ${centre(shape.box).map(Math.round)}` };
  return shape;
}

function getLayer(shape: Shape): number {
  if (shape.kind === 'rectangle') return 0;
  return 'start' in shape ? 1 : 2;
}

/** Puts backgrounds under lines, and lines under everything else. */
export const arrangeShapes = (drawing: Drawing): Drawing =>
  listShapes(drawing)
    .map(nameByPlace)
    .toSorted((a, b) => getLayer(a) - getLayer(b));
