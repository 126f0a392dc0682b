import { range } from 'd3-array';
import { between, centre, inset } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  dot,
  group,
  label,
  line,
  machine,
  rectangle,
  type Style,
  shade,
  slider,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawCards } from './cards.ts';
import { END, type Lane, layOutClocks, START } from './layout.ts';
import {
  A,
  B,
  computeExchange,
  describeSkew,
  EXCHANGE_TIME,
  getSkew,
  getStamp,
  isLost,
  measureWindow,
  NAMES,
  nameWrite,
  type State,
  type Write,
} from './model.ts';
import { listFreeTimes } from './schedule.ts';

export const WEDGE: Style = { paint: 'failed', opacity: 0.28 };
const TICK_LENGTH = 5;
const TICK_INTERVAL_MS = 20;
/** Half of the time that a ruler's reading covers, and a label between the rulers. */
const READING_RADIUS_MS = 6;
const NOTE_RADIUS_MS = 12;
/** Further distance of a label towards which its arrow slants. */
const SLANT_MS = 4;
/** Time from the middle of the exchange to the nearest label that does not touch its own. */
const NTP_CLEARANCE_MS = EXCHANGE_TIME / 2 + 3 * NOTE_RADIUS_MS;

function drawNode({ isNarrow }: Canvas, lane: Lane, state: State, node: number): Drawing {
  const name = bold(`Node ${NAMES[node]}`, lane.paint);
  const skew = describeSkew(node === A ? 0 : getSkew(state));
  // The empty line keeps the others in place until NTP has run.
  const cause = node === B && !isNarrow ? [state.ntp?.phase === 'stepped' ? 'after NTP' : ''] : [];
  return [
    machine(lane.machine, '', { id: NAMES[node], width: 32 }),
    label(centre(lane.name), [name, skew, ...cause], { paint: 'soft' }),
  ];
}

function drawRuler(
  { ruler, paint, getInner, getOuter }: Lane,
  state: State,
  node: number,
): Drawing {
  const stepTime =
    node === B && state.ntp?.phase === 'stepped' ? state.ntp.start + EXCHANGE_TIME : null;
  const read = (time: number): number => getStamp(state, { node, time });
  const times = range(START + READING_RADIUS_MS, END - READING_RADIUS_MS + 1)
    .filter((time) => read(time) % TICK_INTERVAL_MS === 0)
    .filter((time) => stepTime === null || Math.abs(time - stepTime) > READING_RADIUS_MS);
  const ticks = times.map((time, i) => {
    const tip = getInner(time, -TICK_LENGTH);
    const tick = [
      line(getInner(time), tip, { paint, isBold: true }),
      label(between(tip, getOuter(time)), `${read(time)}`),
    ];
    // B's readings slide when its clock steps. After a step back, some of them occur twice.
    const slides = node === B && times.map(read).indexOf(read(time)) === i;
    return slides ? group(tick, { id: `reading ${read(time)}` }) : tick;
  });
  return [
    rectangle(ruler, { paint }),
    ticks,
    stepTime !== null && line(getOuter(stepTime), getInner(stepTime), { thickness: 6 }),
  ];
}

/** Shades the time after a write in which the other node's writes are lost. */
function drawWedge(lanes: readonly Lane[], state: State, write: Write): Drawing {
  const { node, time } = write;
  const length = measureWindow(state, write);
  if (length === 0) return null;
  const other = lanes[1 - node]!;
  const [tip, end] = [lanes[node]!.getInner(time), other.getInner(time + length)];
  const noteTime = time + NOTE_RADIUS_MS + (length > 2 * NOTE_RADIUS_MS ? 0 : length);
  const isBesideNtp =
    state.ntp !== null &&
    Math.abs(noteTime - state.ntp.start - EXCHANGE_TIME / 2) < NTP_CLEARANCE_MS;
  const hasRoom = !isBesideNtp && noteTime + NOTE_RADIUS_MS < END;
  return [
    shade([tip, other.getInner(time), end], WEDGE),
    line(tip, end, { paint: 'bad', isDashed: true, isBold: true }),
    hasRoom && label(other.getNote(noteTime), bold(`${length} ms`)),
  ];
}

function drawWrite({ paint, getWrite, getOuter }: Lane, state: State, index: number): Drawing {
  const write = state.writes[index]!;
  const [name, isLoss] = [nameWrite(state, write), isLost(state, write)];
  const [box, foot] = [getWrite(write.time), getOuter(write.time)];
  const text = [bold(isLoss ? `${name} lost` : name), `stamp ${getStamp(state, write)}`];
  const keptStyle: Style = index === state.current ? { paint: 'active' } : { outline: paint };
  const flag = [
    line(box, foot, { paint, isBold: true }),
    dot(foot, { paint: isLoss ? 'failed' : paint }),
    card(box, text, isLoss ? { paint: 'failed' } : keptStyle),
  ];
  return [
    group(flag, { id: name }),
    slider(inset(box, -2), {
      name: `Time of the write ${name}`,
      value: write.time,
      valueText: `${write.time} ms, ${isLoss ? 'lost' : 'kept'}`,
      stops: listFreeTimes(state, write.node, index).map((time) => ({
        value: time,
        at: getWrite(time),
        action: { type: 'move', write: index, time },
      })),
    }),
  ];
}

function drawExchange({ isNarrow }: Canvas, a: Lane, b: Lane, { config, ntp }: State): Drawing {
  if (!ntp) return null;
  const { t1, t2, t3, t4 } = computeExchange(config, ntp.start);
  const [start, end, isAnswered] = [ntp.start, ntp.start + EXCHANGE_TIME, ntp.phase !== 'asked'];
  return [
    arrow(b.getInner(start), a.getInner(t2), { isBold: true }),
    label(b.getNote(start - NOTE_RADIUS_MS), `t1 ${t1}`),
    label(a.getNote(t2 - NOTE_RADIUS_MS), `t2 ${t2}`),
    dot(isAnswered ? b.getInner(end) : a.getInner(t2), { id: 'packet', from: NAMES[B] }),
    isAnswered && [
      arrow(a.getInner(t3), b.getInner(end), { isBold: true }),
      label(a.getNote(t3 + NOTE_RADIUS_MS + SLANT_MS), `t3 ${t3}`),
      label(b.getNote(end + NOTE_RADIUS_MS), `t4 ${t4}`),
      !isNarrow && label(b.getNote((start + end) / 2), bold('NTP')),
    ],
  ];
}

export function drawClocks(canvas: Canvas, state: State): Drawing {
  const { lanes, heading, cards } = layOutClocks(canvas);
  return [
    canvas.pick(
      [
        label(heading, 'Each ruler is that node’s own clock, in ms', {
          paint: 'soft',
          anchor: 'start',
        }),
        label(heading, 'real time →', { paint: 'soft', anchor: 'end' }),
      ],
      label(heading, 'real time ↓', { paint: 'soft' }),
    ),
    canvas.turn([
      state.writes.map((write) => drawWedge(lanes, state, write)),
      lanes.map((lane, node) => [
        drawNode(canvas, lane, state, node),
        drawRuler(lane, state, node),
      ]),
      state.writes.map(({ node }, index) => drawWrite(lanes[node]!, state, index)),
      drawExchange(canvas, lanes[A]!, lanes[B]!, state),
    ]),
    drawCards(canvas, cards, state),
  ];
}
