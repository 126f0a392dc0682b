import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  type Place,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold, type TextStyle } from '#drawing/sketch/text.ts';
import { type Delivery, listProcessed, listUnlimited, POISON, type QueueState } from './engine.ts';
import { layOutAcross, layOutDown, placeTitle, type QueueBoxes, type Way } from './layout.ts';

const MESSAGE: Size = [31, 28];
const STRIP_HEIGHT = 42;
const HEADING = { isBold: true, anchor: 'start' } as const;
const FAILURE = { paint: 'bad', isBold: true } as const;
const FIX = { paint: 'good', isBold: true } as const;
const REDRIVE = { paint: 'accent', isBold: true, isDashed: true } as const;

const drawMessage = (place: Place, message: number, paint: Paint, route?: 'arc'): Drawing =>
  card(boxAt(place, MESSAGE), `${message}`, {
    paint,
    isBold: true,
    id: `message ${message}`,
    route,
  });

const drawWay = ({ from, via, to, note }: Way, text: string, style: Style & TextStyle): Drawing => [
  arrow(from, to, { ...style, via }),
  label(note, text, style),
];

function drawRetry({ from, via, to, note }: Way, returns: number): Drawing {
  const neck = between(to, via.at(-1)!, 0.15);
  const times = returns === 1 ? 'once' : `${returns} times`;
  return [
    curve(`M${centre(from)}C${via.join(' ')} ${neck}`, FAILURE),
    arrow(neck, to, FAILURE),
    label(note, `Message ${POISON} returned ${times}`, FAILURE),
  ];
}

function drawDeadLetters(
  canvas: Canvas,
  { deadLetters, drop, redrive }: QueueBoxes,
  { isSetAside, failures, wasRedriven }: QueueState,
): Drawing {
  const { title, body } = rows(inset(deadLetters, 10, 6), { title: 20, body: '1fr' });
  const { message, reason } = columns(body, { message: MESSAGE[0], reason: '1fr' }, 10);
  return [
    rectangle(deadLetters, { isBold: true }),
    label(title, 'Dead-letter queue (DLQ)', HEADING),
    (wasRedriven || isSetAside) &&
      drawWay(redrive, canvas.pick('Redrive, once the bug is fixed', 'Redrive'), {
        ...REDRIVE,
        anchor: 'start',
      }),
    isSetAside
      ? [
          drawWay(drop, 'No attempts left', { ...FAILURE, anchor: 'end' }),
          label(
            reason,
            [
              '{"quantity": "two"}',
              { text: `Not a number; ${formatCount(failures, 'attempt')}`, paint: 'bad' },
            ],
            { anchor: 'start', lineHeight: 20 },
          ),
          drawMessage(message, POISON, 'failed'),
        ]
      : label(body, 'empty', { paint: 'soft' }),
  ];
}

function drawHistory(canvas: Canvas, area: Box, state: QueueState): Drawing {
  const { config, isSetAside, wasRedriven, fixedAfter } = state;
  const row = rows(area, { title: '1fr', actual: STRIP_HEIGHT, gap: 5, other: STRIP_HEIGHT });
  const { names, body } = columns(inset(area, 6), { names: canvas.pick(94, 67), body: '1fr' });
  const room = canvas.pick(12, 7);
  const toX = scaleLinear([0, room], xRange(body));
  const slots = columns(body, room);
  const title = 'Latest deliveries →';
  const getFixX = ({ length }: readonly Delivery[]): number | null => {
    const place = (fixedAfter ?? -1) - Math.max(0, length - room);
    return place < 0 ? null : toX(place);
  };

  function drawStrip(
    box: Box,
    name: string,
    deliveries: readonly Delivery[],
    paint: Paint,
  ): Drawing {
    const x = getFixX(deliveries);
    return [
      rectangle(box, { paint }),
      label(cell(names, box), name, HEADING),
      deliveries.length < room - 2 &&
        label(cell(body, box), `${listProcessed(deliveries).length} processed`, { anchor: 'end' }),
      deliveries.slice(-room).map(({ message, hasFailed }, i) =>
        card(inset(cell(slots[i]!, box), 2, 7), `${message}`, {
          paint: hasFailed ? 'bad' : 'done',
          isDashed: hasFailed,
          isBold: true,
        }),
      ),
      x !== null && line(anchor(cell(x, box), 'top', 4), anchor(cell(x, box), 'bottom'), FIX),
    ];
  }

  const fixX = getFixX(state.deliveries);
  const minNoteEnd = names.x + canvas.measure(`${title}    bug fixed`, HEADING);
  return [
    label(cell(names.x, row.title), title, HEADING),
    fixX !== null &&
      label(cell(Math.max(fixX, minNoteEnd), row.title), 'bug fixed', { ...FIX, anchor: 'end' }),
    drawStrip(
      row.actual,
      config.maxAttempts === 'unlimited' ? 'No DLQ' : 'With DLQ',
      state.deliveries,
      'sheet',
    ),
    (isSetAside || wasRedriven) && drawStrip(row.other, 'No DLQ', listUnlimited(state), 'well'),
  ];
}

export function drawQueue(canvas: Canvas, state: QueueState): Drawing {
  const { config, queue, deliveries, failures, isFailing, isSetAside, fixedAfter } = state;
  const { flow, history } = rows(canvas, { flow: '1fr', history: 117, margin: 1 });
  const boxes = canvas.pick(layOutAcross, layOutDown)(flow);
  const { held, worker } = columns(boxes.consumer, { held: '1fr', worker: '1fr' });
  const returns = failures - Number(isFailing || isSetAside);
  const processed = listProcessed(deliveries);
  const healthy = fixedAfter === null ? 'plain' : 'good';
  return [
    label(placeTitle(boxes.queue), 'Queue, in order', HEADING),
    rectangle(boxes.queue, { paint: 'well' }),
    arrow(cell(boxes.queue, boxes.consumer), boxes.consumer),
    rectangle(boxes.consumer),
    label(boxes.consumerName, bold('Consumer')),
    machine(worker, '', { paint: isFailing ? 'bad' : healthy }),
    arrow(worker, canvas.pick(boxes.output, cell(worker, boxes.output)), { paint: 'good' }),
    label(placeTitle(boxes.output), 'Processed', HEADING),
    returns > 0 && drawRetry(boxes.retry, returns),
    config.maxAttempts !== 'unlimited' && drawDeadLetters(canvas, boxes, state),
    deliveries.length > 0 && drawHistory(canvas, history, state),
    queue.map((message, i) =>
      drawMessage(
        isFailing && i === 0 ? held : boxes.waiting[i]!,
        message,
        message === POISON && failures > 0 ? 'failed' : 'data',
        message === POISON && returns > 0 && !isFailing ? 'arc' : undefined,
      ),
    ),
    processed.map((message, i) =>
      drawMessage(
        boxes.processed[i]!,
        message,
        message < (processed[i - 1] ?? 0) ? 'active' : 'done',
      ),
    ),
  ];
}
