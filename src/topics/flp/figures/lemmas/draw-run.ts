import { scaleLinear } from 'd3-scale';
import { formatList } from '#core/format.ts';
import {
  anchor,
  type Box,
  between,
  boxAt,
  columns,
  inset,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';
import type { ChainView, RunView } from './chain-view.ts';
import { BOLD, CARD, drawNode, drawPill, drawProcess, labelCorner, locate } from './parts.ts';

/** One of the two runs of Lemma 2. Time runs to the right, or on a phone downwards. */

/** Positions along a lane, as fractions of the run's box. */
const STATIONS = {
  wide: { head: 0.075, input: 0.17, start: 0.23, end: 0.85, outcome: 0.92 },
  narrow: { head: 0.16, input: 0.3, start: 0.36, end: 0.86, outcome: 0.92 },
} as const;
/** Positions of the lanes on a phone, as fractions of the box's width. */
const NARROW_LANES = [0.14, 0.58, 0.88] as const;
/** Lane of the process whose input differs, and which crashes. */
const LAST_LANE = 2;
const LANE_HEIGHT = 50;
const TITLE_HEIGHT = 29;
const INPUT: Size = [20, 25];
const LABEL_GAP = 15;
/** Fraction of a message's arrow at which its value stands. */
const VALUE_POSITION = 0.72;

interface PlacedRun extends RunView {
  /** Prefix of the IDs of its shapes. */
  readonly id: string;
  readonly box: Box;
}

function locateOnLane(
  { isNarrow }: Canvas,
  { box }: PlacedRun,
  along: number,
  lane: number,
): Point {
  if (isNarrow) return locate(box, NARROW_LANES[lane]!, along);
  const { first, second, last } = rows(box, {
    title: TITLE_HEIGHT,
    first: LANE_HEIGHT,
    messages: '1fr',
    second: LANE_HEIGHT,
    last: LANE_HEIGHT,
  });
  return locate([first, second, last][lane]!, along, 0.5);
}

function drawExchanges(canvas: Canvas, run: PlacedRun, hasLabels: boolean): Drawing {
  const { start, end } = STATIONS[canvas.layout];
  const toAlong = scaleLinear([0, run.totalExchanges], [start, end]);
  const at = (time: number, lane: number): Point => locateOnLane(canvas, run, toAlong(time), lane);
  return run.exchanges.map(({ name, values }, i) => {
    const middle = i + 0.5;
    // The labels of a long run alternate between its two sides, so that they do not touch.
    const isBelow = run.totalExchanges > 2 && i % 2 === 1;
    const outside = isBelow
      ? anchor(at(middle, 1), 'bottom', LABEL_GAP)
      : anchor(at(middle, 0), 'top', LABEL_GAP);
    return [
      hasLabels &&
        label(canvas.pick(outside, anchor(at(middle, LAST_LANE), 'right', 3)), name, {
          paint: 'soft',
        }),
      values.map((value, lane) => {
        const [from, to] = [at(i, lane), at(i + 1, 1 - lane)];
        const source = `${run.id} send ${i} ${lane}`;
        return [
          arrow(from, to, { thickness: 1.4 }),
          drawNode(from, { id: source, look: 'plain', r: 1.5 }),
          drawPill(canvas, between(from, to, VALUE_POSITION), value, {
            id: `${run.id} message ${i} ${lane}`,
            from: source,
          }),
        ];
      }),
    ];
  });
}

function drawOutcomes(canvas: Canvas, run: PlacedRun): Drawing {
  if (!run.outcomes) return null;
  const at = (lane: number): Point =>
    locateOnLane(canvas, run, STATIONS[canvas.layout].outcome, lane);
  const verb = run.outcomes[0] === 'blocked' ? 'block' : 'decide';
  return [
    run.outcomes.map((look, lane) => {
      const id = `${run.id} outcome ${lane}`;
      return look === 'same'
        ? drawPill(canvas, at(lane), 'v', { id })
        : drawNode(at(lane), { id, look, r: 11 });
    }),
    label(anchor(between(at(0), at(1)), 'left', canvas.pick(9, 0)), verb, BOLD),
  ];
}

/** Outlines what the live processes see, and marks the third as crashed. */
function drawCrash(canvas: Canvas, run: PlacedRun): Drawing {
  const { pick, isNarrow } = canvas;
  const { head, start } = STATIONS[canvas.layout];
  const live = run.lanes.slice(0, LAST_LANE).map(({ name }) => name);
  const inner = inset(run.box, pick(4, 2), 4);
  const [seen] = isNarrow ? columns(inner, ['3fr', '1fr']) : rows(inner, ['1fr', LANE_HEIGHT - 4]);
  const title = pick(`What ${formatList(live)} see`, `Seen by ${live.join(', ')}`);
  const note = locateOnLane(canvas, run, pick(start, head), LAST_LANE);
  return [
    rectangle(seen, { paint: 'clear', outline: 'good', isDashed: true, thickness: 1.5 }),
    labelCorner(inset(run.box, 2, pick(2, 0)), 'top-left', [title], { paint: 'good' }),
    isNarrow
      ? label(anchor(note, 'top', 2 * LABEL_GAP), 'crash', { paint: 'soft' })
      : label(note, 'crashed before sending it', { paint: 'soft', anchor: 'start' }),
  ];
}

export function drawRun(canvas: Canvas, box: Box, view: ChainView, side: number): Drawing {
  const { hasCrashed, link, protocol } = view;
  const run = { ...view.runs[side]!, id: `${protocol} ${link} ${side}`, box };
  const stations = STATIONS[canvas.layout];
  return [
    rectangle(box, { outline: 'clear' }),
    hasCrashed && drawCrash(canvas, run),
    run.lanes.map(({ name, input }, lane) => {
      const at = (along: number): Point => locateOnLane(canvas, run, along, lane);
      const isCrashed = hasCrashed && lane === LAST_LANE;
      return [
        !isCrashed && line(at(stations.head), at(stations.outcome), { paint: 'soft' }),
        drawProcess(at(stations.head), name, `${side} ${name}`, isCrashed),
        card(boxAt(at(stations.input), INPUT), input, {
          ...CARD,
          id: `${run.id} input ${lane}`,
          paint: lane === LAST_LANE ? 'active' : 'plain',
        }),
      ];
    }),
    // A phone has room for one label, between the two runs.
    drawExchanges(canvas, run, !canvas.isNarrow || side === 0),
    drawOutcomes(canvas, run),
  ];
}
