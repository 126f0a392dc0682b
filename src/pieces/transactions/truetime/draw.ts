import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import { anchor, boxAt, type Point, type Size } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { omitCovered } from '#drawing/sketch/overlap.ts';
import {
  card,
  curve,
  type Drawing,
  label,
  line,
  rectangle,
  type Shape,
  shade,
  slider,
} from '#drawing/sketch/shapes.ts';
import { BOTTOM, type Chart, FIRST_TIME, placeCharts, TOP } from './chart.ts';
import { A, B, NODES, toShift } from './clocks.ts';
import {
  getInterval,
  getMaxError,
  getTiming,
  isReversed,
  PROGRESS,
  T1_TIME,
  type TimeState,
} from './model.ts';

const [ORDER_Y, READ_Y] = [320, 349];
const STAMP_DOT: Size = [10, 10];
const STAMP: Size = [56, 22];
const ORDER_CARD: Size = [140, 26];
const GRIP: Size = [36, 22];
const HANDLE: Size = [56, 72];
export const HEIGHT = 380;
const COLOURS = ['a', 'b'] as const;

const getTitle = (waits: boolean): string => `${waits ? 'With' : 'Without'} commit wait`;
const listWhole = (from: number, to: number): number[] => range(from, to + 1);

function getGrip({ state, lastTime, toX, toY }: Chart, node: number): Point {
  const time = node === A ? FIRST_TIME + 2 : lastTime - 2;
  return [toX(time), Math.max(TOP + 12, Math.min(BOTTOM - 12, toY(time + state.errors[node]!)))];
}

function drawBands(chart: Chart): Drawing {
  const { state, toX, toY, lastTime, lowest, highest } = chart;
  const times = listWhole(FIRST_TIME, lastTime);
  const trace = (offset: number, along: readonly number[]): string =>
    along.map((time) => `${toX(time).toFixed(1)} ${toY(time + offset).toFixed(1)}`).join('L');
  const drawEdge = (offset: number, paint: Paint): Drawing => {
    const inside = times.filter((time) => time + offset >= lowest && time + offset <= highest);
    return inside.length > 1
      ? [curve(`M${trace(offset, inside)}`, { paint, isDashed: paint === 'plain' })]
      : [];
  };
  const bands = COLOURS.map((paint, node) => ({ paint, ...getInterval(state, node, 0) }));
  return [
    bands.map(({ paint, earliest, latest }) =>
      shade(`M${trace(latest, times)}L${trace(earliest, times.toReversed())}z`, { paint }),
    ),
    bands.map(({ paint, earliest, latest }) => [
      drawEdge(earliest, paint),
      drawEdge(latest, paint),
    ]),
    drawEdge(0, 'plain'),
  ];
}

/** Names the two outer edges of the bands, where they approach the top and bottom of the chart. */
function drawEdgeNames({ state, lowest, highest, lastTime, toX, toY }: Chart): Drawing {
  const [ahead, behind] = state.errors[A]! >= state.errors[B]! ? [A, B] : [B, A];
  const { latest } = getInterval(state, ahead, 0);
  const { earliest } = getInterval(state, behind, 0);
  const upperTime = Math.min(highest - 1 - latest, lastTime);
  const lowerTime = Math.min(lowest + (highest - lowest) / 5 - earliest, lastTime - 8);
  return [
    label([toX(upperTime) - 18, toY(upperTime + latest) - 2], `${NODES[ahead]}’s latest`, {
      anchor: 'end',
      paint: COLOURS[ahead]!,
    }),
    label(
      [toX(lowerTime) + 14, Math.min(toY(lowerTime + earliest) + 6, BOTTOM - 32)],
      `${NODES[behind]}’s earliest`,
      { anchor: 'start', paint: COLOURS[behind]! },
    ),
  ];
}

function drawAxes({ state, left, right, lowest, highest, lastTime, toX, toY }: Chart): Drawing {
  const isTick = (value: number): boolean => value % 5 === 0;
  return [
    label([left + 10, 15], getTitle(state.trial.waits), { anchor: 'start', isBold: true }),
    label([left + 10, 34], '↑ timestamp (ms)', { anchor: 'start', paint: 'soft' }),
    label([right - 10, BOTTOM + 32], 'real time (ms) →', { anchor: 'end', paint: 'soft' }),
    curve(`M${toX(FIRST_TIME)} ${TOP}V${BOTTOM}H${toX(lastTime)}`, { paint: 'soft' }),
    listWhole(lowest, highest - 1)
      .filter(isTick)
      .map((stamp) => label([left + 27, toY(stamp)], `${stamp}`, { anchor: 'end', paint: 'soft' })),
    listWhole(FIRST_TIME, lastTime)
      .filter(isTick)
      .map((time) => label([toX(time), BOTTOM + 12], `${time}`, { paint: 'soft' })),
  ];
}

/** Draws the interval from which a node takes its transaction's timestamp. */
function drawCommit({ state, toX, toY }: Chart, node: number, time: number): Drawing {
  const { earliest, latest } = getInterval(state, node, time);
  const [x, y] = [toX(time), toY(latest)];
  const isLow = node === B && isReversed(state);
  const paint = isLow ? 'bad' : COLOURS[node]!;
  const id = `${state.trial.waits} ${node}`;
  const offset = isLow && !state.trial.waits ? [38, 4] : [node === A ? -18 : 0, -22];
  return [
    rectangle(
      { x: x - 1, y, width: 2, height: toY(earliest) - y },
      { paint, isBold: true, id: `interval ${id}` },
    ),
    rectangle(boxAt([x, y], STAMP_DOT), { paint, isRound: true, isBold: true, id: `dot ${id}` }),
    card(boxAt([x + offset[0]!, y + offset[1]!], STAMP), `T${node + 1}: ${latest}`, {
      paint,
      isBold: true,
      id: `stamp ${id}`,
    }),
  ];
}

function drawWait({ state, toX, toY }: Chart): Drawing {
  const { stamp1, replyTime } = getTiming(state);
  const hasReplied = state.trial.progress >= PROGRESS.replied;
  const [start, end, y] = [toX(T1_TIME), toX(replyTime), toY(stamp1)];
  const bar = rectangle(
    { x: start, y: y - 5, width: hasReplied ? end - start : 10, height: 10 },
    { paint: 'active', id: 'wait' },
  );
  if (!hasReplied) return [bar];
  return [
    line([end, y], [end, BOTTOM], { paint: 'good', isDashed: true }),
    bar,
    end - start > 70 &&
      label([(start + end) / 2 + 6, y - 15], `wait ${replyTime - T1_TIME} ms`, { isBold: true }),
    label([end + 5, BOTTOM - 12], `reply at ${replyTime}`, {
      paint: 'good',
      anchor: 'start',
      isBold: true,
    }),
  ];
}

function drawOrder({ state, left, right }: Chart): Drawing {
  const { stamp1, stamp2, readStamp } = getTiming(state);
  const { progress, waits } = state.trial;
  const middle = (left + right) / 2;
  const isWrong = isReversed(state);
  const side = isWrong ? -92 : 92;
  const drawCard = (node: number, x: number, text: string): Shape =>
    card(boxAt([x, ORDER_Y], ORDER_CARD), text, {
      paint: COLOURS[node]!,
      isBold: true,
      id: `order ${waits} ${node}`,
    });
  const shapes: Drawing[] = [
    label([middle - 162, BOTTOM + 32], 'Order by timestamp', {
      id: `order ${waits}`,
      anchor: 'start',
      paint: 'soft',
    }),
    drawCard(A, middle - side, `${stamp1}: unfriend Ben`),
  ];
  if (progress >= PROGRESS.posted)
    shapes.push(
      label([middle, ORDER_Y], stamp1 === stamp2 ? '=' : '→', { isBold: true }),
      drawCard(B, middle + side, `${stamp2}: post photo`),
    );
  if (progress === PROGRESS.read)
    shapes.push(
      label(
        [middle, READ_Y],
        isWrong ? `A read at ${readStamp} shows Ben the photo.` : 'No read shows Ben the photo.',
        { id: `read ${waits}`, paint: isWrong ? 'bad' : 'good', isBold: true },
      ),
    );
  return shapes;
}

function drawChart(canvas: Canvas, chart: Chart): Drawing {
  const { state, left, right, toX, toY } = chart;
  const { progress, waits } = state.trial;
  const { stamp1, t2Time } = getTiming(state);
  const commits = [
    progress !== PROGRESS.idle && drawCommit(chart, A, T1_TIME),
    progress >= PROGRESS.posted && drawCommit(chart, B, t2Time),
  ];
  const shapes: Drawing[] = [
    rectangle({ x: left, y: 0, width: right - left, height: HEIGHT }, { paint: 'sheet' }),
    drawBands(chart),
    drawAxes(chart),
    // Once A has replied, the wait and its labels need this room.
    waits && progress >= PROGRESS.replied ? [] : omitCovered(canvas, drawEdgeNames(chart), commits),
  ];
  if (progress === PROGRESS.idle) return shapes;
  return [
    shapes,
    line([toX(T1_TIME), toY(stamp1)], [right - 10, toY(stamp1)], { paint: 'a' }),
    waits && drawWait(chart),
    commits,
    drawOrder(chart),
  ];
}

/** Describes the interval from which a node has taken its timestamp. */
export function describeInterval(state: TimeState, node: number): string {
  if (state.trial.progress < (node === A ? PROGRESS.waiting : PROGRESS.posted)) return '–';
  const { earliest, latest } = getInterval(
    state,
    node,
    node === A ? T1_TIME : getTiming(state).t2Time,
  );
  return `${earliest} to ${latest}`;
}

export function describeTrial(state: TimeState): string {
  const { stamp1, stamp2 } = getTiming(state);
  const { progress, waits } = state.trial;
  const first = progress === PROGRESS.idle ? 'nothing has committed' : `T1 has ${stamp1}`;
  return `${getTitle(waits)}, ${first}${progress >= PROGRESS.posted ? ` and T2 has ${stamp2}` : ''}.`;
}

export function drawTrials(canvas: Canvas, state: TimeState): Drawing {
  const charts = placeCharts(canvas, state);
  return [
    charts.map((chart) => drawChart(canvas, chart)),
    NODES.map((name, node) =>
      card(
        boxAt(getGrip(charts[0]!, node), GRIP),
        state.config.hasFaultyClocks ? name : `${name} ↕`,
        { paint: COLOURS[node]!, isRound: true, isBold: true },
      ),
    ),
    canvas.isNarrow &&
      state.earlier &&
      label(anchor(canvas, 'bottom', -12), describeTrial({ ...state, trial: state.earlier })),
  ];
}

export function drawSliders(canvas: Canvas, state: TimeState): Drawing {
  const chart = placeCharts(canvas, state)[0]!;
  const max = getMaxError(state.config);
  const toOffset = scaleLinear([0, chart.highest - chart.lowest], [0, TOP - BOTTOM]);
  return state.errors.map((error, node) =>
    slider(boxAt(getGrip(chart, node), HANDLE), {
      name: `Error of ${NODES[node]}’s clock, in ms`,
      value: error,
      stops: listWhole(-max, max).map((value) => ({
        value,
        at: [0, toOffset(value)] as const,
        action: toShift(node, value - error),
      })),
    }),
  );
}
