import { measureText } from '#drawing/text-width.ts';
import { type Candidate, placeLabels } from '#player/views/timeline/place-labels.ts';
import type { Box, Point } from '#player/views/timeline/plot.ts';
import { abbreviateMessage } from '../../engine/custom/message-text.ts';
import type { RunTrace, TracedMessage, TracedMove } from './run-trace.ts';

/** Geometry of a run's space-time diagram, in CSS pixels. It is the same for all visible moves. */
export interface RunLayout {
  readonly lanes: readonly number[];
  readonly columnWidth: number;
  readonly moves: readonly PlacedMove[];
  readonly arrows: readonly PlacedArrow[];
  readonly labels: readonly PlacedLabel[];
}

export interface PlacedMove extends TracedMove, Point {
  readonly at: number;
}

export interface PlacedArrow {
  readonly message: TracedMessage;
  /** Two points, or three for a message that a process sends to itself. */
  readonly points: readonly Point[];
  /** Whether the arrow is drawn only while its sender's move is the current one. */
  readonly isTransient: boolean;
  /** Whether the arrow is thin and has no label: in a long run, a receipt without a visible effect. */
  readonly isMinor: boolean;
}

interface Label {
  readonly key: string;
  readonly text: string;
  readonly kind: 'message' | 'step' | 'decision' | 'fault';
  /** Number of the move from which the label is drawn. */
  readonly frame: number;
}

/** `x` and `y` are the label's centre. */
export type PlacedLabel = Label & Point & { readonly width: number };

export interface RunSheet {
  readonly width: number;
  readonly height: number;
  /** Number of the first move in view. */
  readonly first: number;
  /** Processes whose lanes end with the word “undecided”. */
  readonly blocked: readonly number[];
  /** Whether the lower right corner is reserved for the label of a loop. */
  readonly hasLoop: boolean;
}

/** Start of the lanes, right of the machines, and of the first column. */
export const LANE_START = 34;
const COLUMNS_START = 62;
const RIGHT_MARGIN = 20;
const LANE_MARGIN = 34;
const COLUMN_WIDTHS = { min: 17, max: 130 } as const;
export const DECISION_RADIUS = 14;
const DOT_RADIUS = 5;
export const LABEL_HEIGHT = 18;
const LOOP_LABEL_WIDTH = 136;
const MAX_MESSAGE_LENGTH = 14;
/** More messages without a receipt would hide those that matter. */
const MAX_UNRECEIVED = 6;
/** Moves of a run in which all receipts can be emphasized. */
const MAX_SHORT_RUN = 9;

const countColumns = (width: number): number =>
  Math.max(1, Math.floor((width - COLUMNS_START - RIGHT_MARGIN) / COLUMN_WIDTHS.min));

/** Returns the first move to show. A run that does not fit advances by half a picture at a time. */
export function getFirstInView(moveCount: number, current: number, width: number): number {
  const columns = countColumns(width);
  const stride = Math.ceil(columns / 2);
  const skipped = Math.ceil(Math.max(0, current - columns) / stride) * stride;
  return 1 + Math.max(0, Math.min(skipped, moveCount - columns));
}

const interpolate = (from: Point, to: Point, share: number): Point => ({
  x: from.x + share * (to.x - from.x),
  y: from.y + share * (to.y - from.y),
});

/** Returns the point at a distance before the end of a line. */
const stopShort = (from: Point, to: Point, distance: number): Point =>
  interpolate(to, from, distance / Math.hypot(to.x - from.x, to.y - from.y));

export function layOutRun(trace: RunTrace, sheet: RunSheet): RunLayout {
  const { width, height, first, blocked } = sheet;
  const lanes = [LANE_MARGIN, height / 2, height - LANE_MARGIN];
  const count = Math.min(trace.moves.length, countColumns(width));
  const room = width - COLUMNS_START - RIGHT_MARGIN;
  const columnWidth = Math.min(COLUMN_WIDTHS.max, room / (count + (blocked.length > 0 ? 1 : 0)));
  const getX = (at: number): number => COLUMNS_START + (at - first + 0.5) * columnWidth;
  const isInView = (at: number): boolean => at >= first && at < first + count;
  const moves = trace.moves
    .map((move, i) => ({ ...move, at: i + 1, x: getX(i + 1), y: lanes[move.p]! }))
    .filter(({ at }) => isInView(at));

  const isCrowded = trace.messages.filter(({ receivedAt }) => !receivedAt).length > MAX_UNRECEIVED;
  const arrows = trace.messages
    .filter(({ sentAt, receivedAt }) => isInView(sentAt) || isInView(receivedAt ?? 0))
    .map((message): PlacedArrow => {
      const { from, to, sentAt, receivedAt } = message;
      const start = { x: Math.max(LANE_START + 8, getX(sentAt)), y: lanes[from]! };
      const receipt = moves.find(({ at }) => at === receivedAt);
      // A message without a receipt in view stops before the lane of its receiver.
      const end = receipt ?? {
        x: Math.min(width - 4, start.x + 0.7 * columnWidth + 8),
        y: lanes[to]!,
      };
      const bends = from === to ? [{ x: (start.x + end.x) / 2, y: start.y - 20 }] : [];
      const gap = receipt?.decision === null ? DOT_RADIUS : DECISION_RADIUS;
      const points = [start, ...bends, stopShort(bends[0] ?? start, end, gap)];
      const isSilent =
        receipt?.decision === null && !trace.messages.some((each) => each.sentAt === receivedAt);
      const isMinor = isSilent && trace.moves.length > MAX_SHORT_RUN;
      return { message, points, isTransient: isCrowded && receivedAt === null, isMinor };
    });
  const layout = { lanes, columnWidth, moves, arrows };
  return { ...layout, labels: placeRunLabels(layout, sheet) };
}

/** Places the labels, most important first, and leaves out those for which there is no room. */
function placeRunLabels(
  { lanes, moves, arrows }: Omit<RunLayout, 'labels'>,
  { width, height, blocked, hasLoop }: RunSheet,
): readonly PlacedLabel[] {
  const bounds = { x: LANE_START, y: 1, width: width - LANE_START - 2, height: height - 2 };
  const toCandidate = (label: Label, rank: number, places: readonly Point[]): Label & Candidate => {
    const textWidth =
      label.kind === 'message'
        ? measureText(label.text, 12, { isMono: true })
        : measureText(label.text, 13, { isBold: true });
    const size = { width: textWidth + 8, height: LABEL_HEIGHT };
    return { ...label, ...size, rank, places, bounds };
  };
  const beside = ({ x, y }: Point, p: number, distance: number): readonly Point[] =>
    [0, 24, -24].flatMap((dx) =>
      (p === 0 ? [-1, 1] : [1, -1]).map((side) => ({ x: x + dx, y: y + side * distance })),
    );

  const moveLabels = moves.flatMap((move) => {
    const { at: frame, p, kind, decision } = move;
    const key = `move ${frame}`;
    if (decision !== null) {
      const text = `${kind === 'timeout' ? 'timeout: ' : ''}decides ${decision}`;
      return toCandidate({ key, text, kind: 'decision', frame }, 5, beside(move, p, 24));
    }
    if (kind === 'receipt') return [];
    if (kind === 'crash')
      return toCandidate({ key, text: 'crashes', kind: 'fault', frame }, 5, beside(move, p, 24));
    const text = kind === 'start' ? 'starts' : 'timeout';
    const rank = kind === 'start' ? 0 : 3;
    return toCandidate({ key, text, kind: 'step', frame }, rank, beside(move, p, 22).slice(0, 2));
  });
  const blockedLabels = blocked.map((p) => {
    const frame = moves.at(-1)?.at ?? 0;
    const label = { key: `blocked ${p}`, text: 'undecided', kind: 'fault', frame } as const;
    return toCandidate(
      label,
      4,
      [15, 24].flatMap((distance) => beside({ x: width, y: lanes[p]! }, p, distance).slice(0, 2)),
    );
  });
  const lasting = arrows.filter(({ isTransient, isMinor }) => !isTransient && !isMinor);
  const messageLabels = lasting.filter(isLabelled).map(({ message, points }) => {
    const text = `"${abbreviateMessage(message.message, MAX_MESSAGE_LENGTH)}"`;
    const label = {
      key: `message ${message.id}`,
      text,
      kind: 'message',
      frame: message.sentAt,
    } as const;
    const places = [0.55, 0.72, 0.3].map((share) => interpolate(points[0]!, points[1]!, share));
    return toCandidate(label, message.receivedAt === null ? 1 : 2, places);
  });

  const obstacles = [
    ...moves.map(({ x, y, kind, decision }, i): Box => {
      // The last move is usually the highlighted one.
      const isLarge = kind === 'crash' || decision !== null || i === moves.length - 1;
      const radius = isLarge ? DECISION_RADIUS : DOT_RADIUS;
      return { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius };
    }),
    // The input above the start of each lane.
    ...lanes.map((y): Box => ({ x: LANE_START, y: y - 20, width: 48, height: 18 })),
    ...(hasLoop
      ? [{ x: width - LOOP_LABEL_WIDTH, y: height - 20, width: LOOP_LABEL_WIDTH, height: 20 }]
      : []),
  ];
  const lines = lasting.map(({ points }) => ({ from: points[0]!, to: points.at(-1)! }));
  return placeLabels([...moveLabels, ...blockedLabels, ...messageLabels], obstacles, lines).map(
    ({ label: { key, text, kind, frame }, box }) => ({
      key,
      text,
      kind,
      frame,
      width: box.width,
      x: box.x + box.width / 2,
      y: box.y + box.height / 2,
    }),
  );
}

/** A broadcast is labelled on the copies that are received, or else on its first copy. */
function isLabelled({ message }: PlacedArrow, _: number, arrows: readonly PlacedArrow[]): boolean {
  const copies = arrows
    .map((arrow) => arrow.message)
    .filter((copy) => copy.sentAt === message.sentAt && copy.message === message.message);
  const isUnreceived = copies.every(({ receivedAt }) => receivedAt === null);
  return isUnreceived ? copies[0] === message : message.receivedAt !== null;
}
