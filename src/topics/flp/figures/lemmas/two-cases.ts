import type { Paint } from '#drawing/paints.ts';
import { anchor, beside, between, enclose, inset, type Point } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { type Drawing, label, rectangle, type Style } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  BOLD,
  drawEdge,
  drawHeading,
  drawNode,
  drawPill,
  drawProcess,
  flow,
  getBody,
  labelCorner,
  locate,
  type NodeStyle,
  TITLE,
} from './parts.ts';
import { drawGround } from './region-parts.ts';

/** The two cases of Lemma 3, as in Figures 2 and 3 of the paper. */

const RADIUS = 19;
/** Distance between the two valencies that D₁ would have. */
const COPY_OFFSET = 42;
/** Distance of a contradiction's red outline from its nodes. */
const RING_GAP = 6;
/** Distance of a label from the centre of its node. */
const LABEL_GAP = 35;
const LINE_HEIGHT = 16;

/** Positions along e′ and across it, as fractions of the body. */
const FIRST_GRID = {
  wide: { along: [0.28, 0.58], across: [0.17, 0.75] },
  narrow: { along: [0.26, 0.68], across: [0.2, 0.76] },
} as const;
const SECOND_GRID = {
  wide: { along: [0.23, 0.46, 0.69, 0.92], across: [0.19, 0.7] },
  narrow: { along: [0.1, 0.35, 0.6, 0.85], across: [0.18, 0.62] },
} as const;

interface EventOptions {
  /** Paint of an arrow that follows from Lemma 1, which is dashed. */
  readonly derived?: Paint;
  /** Further distance of the tip from its node. */
  readonly gap?: number;
}

/** Draws the arrow of an event or schedule. */
function connect(
  canvas: Canvas,
  from: Point,
  name: 'e' | 'e′' | 'σ',
  to: Point,
  { derived, gap = 0 }: EventOptions = {},
): Drawing {
  const paint = name === 'e' ? 'active' : undefined;
  return [
    drawEdge(from, to, RADIUS + 2 + gap, {
      ...BOLD,
      paint: paint ?? derived,
      isDashed: derived !== undefined,
    }),
    drawPill(canvas, between(from, to, gap > RADIUS ? 0.35 : 0.47), name, { paint }),
  ];
}

const drawConfiguration = (id: string, at: Point, style?: Partial<NodeStyle>): Drawing =>
  drawNode(at, { id, r: RADIUS, look: 'plain', name: id, ...style });

const drawValency = (id: string, at: Point, from?: string): Drawing =>
  drawNode(at, { id, from, r: RADIUS - 1, look: id.endsWith('₀') ? 'zero' : 'one' });

/** Draws a univalent configuration with its name on one side. */
const drawUnivalent = (
  id: string,
  at: Point,
  side: 'top' | 'bottom' | 'left' | 'right',
  from?: string,
): Drawing => [drawValency(id, at, from), label(anchor(at, side, LABEL_GAP), id, TITLE)];

/** Draws a note below a point, or on a phone to its right. */
function drawNote(
  canvas: Canvas,
  at: Point,
  gap: number,
  lines: readonly string[],
  style?: Style,
): Drawing {
  const place = beside(at, canvas.pick('bottom', 'right'), [0, lines.length * LINE_HEIGHT], gap);
  return label(place, lines, {
    anchor: canvas.pick('middle', 'start'),
    lineHeight: LINE_HEIGHT,
    ...style,
  });
}

const drawActor = (canvas: Canvas, at: Point, name: string, role: readonly string[]): Drawing => [
  drawProcess(at, name, name),
  drawNote(canvas, at, canvas.pick(28, 22), role),
];

/** Draws D₁ with two valencies, each at the end of the arrow that gives it. */
function drawBothValencies(canvas: Canvas, d1: Point): Drawing {
  const { pick } = canvas;
  const copy = anchor(d1, 'left', COPY_OFFSET);
  const reasons = [
    bold('1-valent: it is e applied to C₁', 'b'),
    bold('0-valent: it comes after D₀', 'a'),
    bold('✕ D₁ cannot be both', 'bad'),
  ];
  return [
    rectangle(inset(enclose(d1, copy), -RADIUS - RING_GAP), {
      id: 'contradiction',
      outline: 'bad',
      thickness: 3,
      isRound: true,
    }),
    drawValency('D₁', pick(d1, copy)),
    drawValency('after D₀', pick(copy, d1), 'D₀'),
    label(anchor(d1, pick('bottom', 'right'), LABEL_GAP + RING_GAP), 'D₁', TITLE),
    label(pick(anchor(d1, 'right', LABEL_GAP), locate(getBody(canvas), 0.5, 0.88)), reasons, {
      id: 'reasons',
      anchor: pick('start', 'middle'),
      lineHeight: 20,
    }),
  ];
}

/** Case 1: e and e′ belong to different processes, so their square closes. */
export function drawFirstCase(canvas: Canvas, isRefuted: boolean): Drawing {
  const { pick } = canvas;
  const body = getBody(canvas);
  const { along, across } = FIRST_GRID[canvas.layout];
  const getRow = (row: 0 | 1) =>
    along.map((each) => flow(canvas, each, across[row])) as [Point, Point];
  const [c0, c1] = getRow(0);
  const [d0, d1] = getRow(1);
  const outside = pick('bottom', 'right');
  return [
    drawHeading(
      canvas,
      pick('Case 1: e′ is a step of another process', 'Case 1: two processes'),
      null,
    ),
    drawGround(body),
    drawActor(canvas, flow(canvas, 0.09, pick(0.17, 0.1)), 'p′', ['takes e′']),
    drawActor(canvas, flow(canvas, 0.09, pick(0.5, 0.6)), 'p', ['takes e']),
    connect(canvas, c0, 'e′', c1),
    connect(canvas, c0, 'e', d0),
    connect(canvas, c1, 'e', d1, { gap: isRefuted ? RING_GAP + pick(0, COPY_OFFSET) : 0 }),
    isRefuted && [
      connect(canvas, d0, 'e′', d1, { derived: 'a', gap: RING_GAP + pick(COPY_OFFSET, 0) }),
      label(between(c0, d1), ['Lemma 1:', 'the square closes']),
    ],
    drawConfiguration('C₀', c0),
    drawConfiguration('C₁', c1),
    drawUnivalent('D₀', d0, outside),
    isRefuted ? drawBothValencies(canvas, d1) : drawUnivalent('D₁', d1, outside),
  ];
}

/** Explains p, and the schedule σ, whose name is at `sigma`. */
function explainSchedule(canvas: Canvas, sigma: Point): Drawing {
  const body = getBody(canvas);
  if (canvas.isNarrow)
    return [
      labelCorner(body, 'bottom-left', ['e and e′ are steps of p'], { isBold: false }),
      label(anchor(sigma, 'bottom', RADIUS), 'no step of p'),
    ];
  return [
    drawActor(canvas, locate(body, 0.08, 0.3), 'p', ['takes e', 'and e′, but', 'no step in σ']),
    label(anchor(sigma, 'right', RADIUS), ['σ: the others run', 'until one decides'], {
      ...BOLD,
      anchor: 'start',
    }),
  ];
}

/** Case 2: both belong to p. `stage` 0 has σ, 1 adds its two copies, and 2 the lower row. */
export function drawSecondCase(canvas: Canvas, stage: number): Drawing {
  const { pick } = canvas;
  const body = getBody(canvas);
  const { along, across } = SECOND_GRID[canvas.layout];
  const getRow = (row: 0 | 1) =>
    along.map((each) => flow(canvas, each, across[row])) as [Point, Point, Point, Point];
  const [d0, c0, c1, d1] = getRow(0);
  const [e0, a, afterA, e1] = getRow(1);
  const isRefuted = stage >= 2;
  const verdict = isRefuted
    ? pick(
        ['A has a decision,', 'yet it can reach 0 and 1'],
        ['A has a', 'decision, yet', 'it can reach', '0 and 1'],
      )
    : pick(['A has a decision'], ['A has a', 'decision']);
  return [
    drawHeading(canvas, 'Case 2: e′ is also a step of p', null),
    drawGround(body),
    connect(canvas, c0, 'e', d0),
    connect(canvas, c0, 'e′', c1),
    connect(canvas, c1, 'e', d1),
    connect(canvas, c0, 'σ', a, { gap: isRefuted ? RING_GAP : 0 }),
    explainSchedule(canvas, between(c0, a, 0.47)),
    stage >= 1 && [
      connect(canvas, d0, 'σ', e0, { derived: 'a' }),
      connect(canvas, d1, 'σ', e1, { derived: 'b' }),
      drawUnivalent('E₀', e0, pick('bottom', 'right'), 'D₀'),
      drawUnivalent('E₁', e1, pick('bottom', 'right'), 'D₁'),
      labelCorner(body, 'bottom-right', [pick('Dashed: follows from Lemma 1', 'Dashed: Lemma 1')], {
        isBold: false,
      }),
    ],
    isRefuted && [
      connect(canvas, a, 'e', e0, { derived: 'plain' }),
      connect(canvas, a, 'e′', afterA, { derived: 'plain' }),
      connect(canvas, afterA, 'e', e1, { derived: 'plain' }),
      drawConfiguration('after A', afterA, { name: undefined, from: 'A' }),
    ],
    drawNote(canvas, a, RADIUS + 2 * RING_GAP, verdict, {
      ...BOLD,
      paint: isRefuted ? 'bad' : 'plain',
    }),
    drawConfiguration('C₀', c0),
    drawConfiguration('C₁', c1),
    drawConfiguration('A', a, { from: 'C₀', isContradiction: isRefuted }),
    drawUnivalent('D₀', d0, pick('top', 'left')),
    drawUnivalent('D₁', d1, pick('top', 'left')),
  ];
}
