import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  inset,
  type Point,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { ENVELOPE } from '#drawing/sketch/icons.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  dot,
  icon,
  label,
  line,
  machine,
  rectangle,
  slider,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawCards, getSenderPaint } from './cards.ts';
import type { State } from './engine.ts';
import {
  ANN,
  BEN,
  type Chat,
  type ChatEvent,
  CLEO,
  type Copy,
  NAMES,
  NODES,
  QUESTION,
  quote,
  SENDERS,
  TEXTS,
} from './model.ts';

/** Event with its place on the time axis, whose unit is the length of a delivered message. */
interface TimedEvent extends ChatEvent {
  readonly time: number;
}

interface Diagram {
  readonly canvas: Canvas;
  readonly chat: Chat;
  readonly events: readonly TimedEvent[];
  /** Converts a time and a lane, which may lie between two nodes. */
  locate(time: number, lane: number): Point;
}

const TRAVEL_TIME = 0.64;
const AXIS_LENGTH = 6.9;
/** Travel time from which the question is marked as delayed. */
const LONG_DELAY = 3;
/** Least time between a path and the middle of a message that it passes. */
const CLEARANCE = 0.56;
const MESSAGE: Size = [70, 24];
const TARGET: Size = [44, 44];

/** Finds the event in which a copy left. In total order, Ann forwards all messages. */
function findSource(
  { order }: Chat,
  events: readonly TimedEvent[],
  { message, node }: Copy,
): TimedEvent {
  const sender = order === 'total' && node !== ANN ? ANN : SENDERS[message];
  return events.find((event) => event.message === message && event.node === sender)!;
}

function assignTimes(chat: Chat): readonly TimedEvent[] {
  const events: TimedEvent[] = [];
  const freeFrom = NODES.map(() => 0);
  for (const event of chat.events) {
    const cause =
      event.type === 'send'
        ? events.findLast(({ type }) => type === 'send')
        : findSource(chat, events, event);
    const time = Math.max(freeFrom[event.node]!, cause ? cause.time + TRAVEL_TIME : 0);
    freeFrom[event.node] = time + (event.delivered.length || TRAVEL_TIME);
    events.push({ ...event, time });
  }
  return events;
}

/** Finds the first time from `start` at which a path can cross Ben's line between his messages. */
const findCrossing = (events: readonly TimedEvent[], start: number): number =>
  events
    .filter(({ node }) => node === BEN)
    .flatMap(({ time, delivered }) => delivered.map((_, i) => time + i))
    .reduce((time, taken) => (Math.abs(time - taken) < 0.5 ? taken + CLEARANCE : time), start);

const nameCopy = (part: string, { message, node }: Copy) => `${part} ${message} at ${node}`;

/** Draws a copy's arrow to its arrival, or else to an envelope that the reader can press. */
function drawPath(
  { canvas, chat, events, locate }: Diagram,
  copy: Copy,
  arrival?: TimedEvent,
): Drawing {
  const { message, node } = copy;
  const source = findSource(chat, events, copy);
  const paint = getSenderPaint(message);
  const direction = Math.sign(node - source.node);
  const from = locate(source.time, source.node);
  const passesBen = node - source.node === 2;
  const crossing = findCrossing(events, source.time);
  const via = passesBen ? [locate(crossing, 0.68), locate(crossing, 1.38)] : [];
  if (arrival) {
    const gap = arrival.needs === null ? canvas.pick(0.19, 0.29) : 0.07;
    // A delayed copy runs beside the lanes, and so passes the earlier arrivals.
    const isDelayed = passesBen && message === QUESTION && arrival.time - source.time > LONG_DELAY;
    if (isDelayed) via.push(locate(arrival.time - 0.5, 1.5));
    return [
      isDelayed &&
        label(locate(source.time + 0.6, canvas.pick(1.6, 1.68)), bold('delayed'), { paint }),
      arrow(from, locate(arrival.time, node - direction * gap), { paint, via, thickness: 1.5 }),
    ];
  }
  const at =
    via.pop() ??
    locate(source.time + (source.node === ANN ? 0.6 : 0.1), source.node + direction * 0.65);
  return [
    line(from, at, { paint, via, isDashed: true }),
    icon(at, ENVELOPE, {
      paint,
      id: nameCopy('envelope', copy),
      from: nameCopy('message', source),
    }),
    button(
      boxAt(at, TARGET),
      { type: 'arrive', message, node },
      { name: `${quote(message)} reaches ${NAMES[node]}` },
    ),
  ];
}

function drawEvent({ chat, locate }: Diagram, event: TimedEvent, isNew: boolean): Drawing {
  const { type, time, node, delivered } = event;
  const paint = getSenderPaint(event.message);
  if (delivered.length === 0)
    return dot(locate(time, node), type === 'send' ? { paint } : { outline: paint, isBold: true });
  return delivered.map((message, i) => {
    const number = chat.order === 'total' ? `${chat.screens[ANN]!.indexOf(message) + 1} ` : '';
    const from =
      type === 'send' ? NAMES[node] : nameCopy(i === 0 ? 'envelope' : 'held', { message, node });
    return card(boxAt(locate(time + i, node), MESSAGE), bold(number + TEXTS[message]), {
      paint: isNew ? 'active' : getSenderPaint(message),
      id: nameCopy('message', { message, node }),
      from,
    });
  });
}

/** Draws Cleo's hold-back queue. A message that has left it stays as a trail. */
function drawQueue({ canvas, chat, events, locate }: Diagram, box: Box): Drawing {
  const { title, body } = columns(inset(box, 6, 3), { title: 120, body: '1fr' });
  const slots = rows(body, 2, canvas.pick(5, 2));
  const width = canvas.pick(232, body.width);
  const [left, right] = xRange(body);
  const held = events.filter(({ node, needs }) => node === CLEO && needs !== null);
  return [
    rectangle(box, { paint: 'well' }),
    label(title, ['Cleo’s hold-back', 'queue'], { anchor: 'start', isBold: true }),
    held.map((event, i) => {
      const { message, needs, time } = event;
      const paint = getSenderPaint(message);
      const [x, y] = locate(time, CLEO);
      const slot = {
        ...slots[canvas.pick(1 - i, i)]!,
        x: Math.min(right - width, Math.max(left, x - 7)),
        width,
      };
      const isHeld = chat.held[CLEO]!.includes(message);
      const text = `${quote(message)} ${isHeld ? 'waits' : 'waited'} for ${quote(needs!)}`;
      return [
        !canvas.isNarrow && line([x, y], [x, slot.y], { paint }),
        card(slot, bold(text), {
          paint: isHeld ? 'plain' : 'well',
          outline: paint,
          isDashed: true,
          id: nameCopy('held', event),
          from: nameCopy('envelope', event),
        }),
      ];
    }),
  ];
}

/** Lets the reader drag Cleo's arrivals into another order. */
function drawSliders({ canvas, events, locate }: Diagram): Drawing {
  const arrivals = events.filter(({ node }) => node === CLEO);
  if (arrivals.length < 2) return null;
  // A fixed order of the elements keeps the focus on a handle that moves.
  return arrivals
    .toSorted((a, b) => a.message - b.message)
    .map((arrival) => {
      const { message } = arrival;
      // On a phone, the arrivals are too close together for more than one handle.
      if (canvas.isNarrow && message !== QUESTION) return null;
      const value = arrivals.indexOf(arrival);
      return slider(boxAt(locate(arrival.time, CLEO), canvas.pick([49, 30], [66, 44])), {
        name: `Arrival of ${quote(message)} at Cleo`,
        value,
        valueText: `${value + 1} of ${arrivals.length}`,
        stops: arrivals.map(({ time }, position) => ({
          value: position,
          at: locate(time, CLEO),
          action: { type: 'move', message, position },
        })),
      });
    });
}

export function drawChat(canvas: Canvas, state: State): Drawing {
  const { pick, turn, turnBox } = canvas;
  const { config, chat, firstNew } = state;
  const events = assignTimes(chat);
  const length = Math.max(
    AXIS_LENGTH,
    ...events.map(({ time, delivered }) => time + delivered.length - 1),
  );
  const row = rows(canvas, {
    lanes: pick(204, 240),
    queue: pick(62, 50),
    gap: 6,
    cards: '1fr',
    edge: 1,
  });
  const { names, times } = columns(turnBox(row.lanes), { names: pick(84, 30), times: '1fr' });
  const toTime = scaleLinear([0, length], xRange(inset(times, pick(40, 15))));
  const toLane = scaleLinear([ANN, CLEO], yRange(inset(times, pick(28, 49))));
  const locate = (time: number, lane: number): Point =>
    pick([toTime(time), toLane(lane)], [toLane(lane), toTime(time)]);
  const diagram = { canvas, chat, events, locate };
  const [start, end] = xRange(times);
  return [
    !canvas.isNarrow && label([end, 7], 'time →', { paint: 'soft', anchor: 'end' }),
    NODES.map((node) => {
      const lane = toLane(node);
      const head: Point = pick([names.x + 17, lane], [lane, names.width / 2]);
      return [
        turn(line([start, lane], [end, lane], { paint: 'soft' })),
        machine(head, '', { id: NAMES[node] }),
        label(anchor(head, 'right', pick(22, 17)), bold(NAMES[node]!), { anchor: 'start' }),
      ];
    }),
    chat.order === 'none'
      ? label(
          anchor(row.queue, 'bottom-left'),
          ['The screens of Ann (A), Ben (B) and Cleo (C)', ''],
          { paint: 'soft', anchor: 'start' },
        )
      : drawQueue(diagram, pick(cell(times, row.queue), row.queue)),
    events.map((event) => event.type === 'arrive' && drawPath(diagram, event, event)),
    chat.inFlight.map((copy) => drawPath(diagram, copy)),
    events.map((event, i) => drawEvent(diagram, event, i >= firstNew)),
    !config.isGame && [drawSliders(diagram), drawCards(canvas, row.cards, state)],
  ];
}
