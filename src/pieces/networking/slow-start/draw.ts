import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { type RenoState, ROUNDS } from './engine.ts';
import { type Connection, isDuplicate } from './reno.ts';

const MAX_PITCH = 40;
/** An ACK shows its number only if it is wider than this. */
const LABELLED_ACK_WIDTH = 26;
const DUPLICATES: Size = [174, 22];
const MAX_WINDOW = 40;
const TURN_WIDTH = 20;

/** Returns a shape's ID, or none in the copy of an earlier round. */
type ToId = (name: string) => string | undefined;

/** Returns a box for each packet, from the left of a lane. */
const lineUp = (lane: Box, count: number): readonly Box[] =>
  columns({ ...lane, width: Math.min(lane.width, count * MAX_PITCH) }, count).map((box) =>
    inset(box, 1, 0),
  );

function drawPackets(
  canvas: Canvas,
  lane: Box,
  { packets, released, rounds, next }: Connection,
  toId: ToId,
): Drawing {
  return lineUp(lane, packets.length).map((box, i) => {
    const packet = packets.at(-1 - i)!;
    const paint = i < released ? 'active' : 'data';
    const hasRoom = inset(box, 2).width > canvas.measure(`${next}`);
    return card(box, hasRoom ? `${packet}` : '', {
      paint: packet === rounds.at(-1)?.lost ? 'failed' : paint,
      id: toId(`packet ${packet}`),
      from: toId('Sender'),
    });
  });
}

function drawAcks(lane: Box, { acks, latest }: Connection, toId: ToId): Drawing {
  const [arrived, onWay] = columns(lane, [MAX_PITCH, '1fr']);
  const boxes = lineUp(onWay, acks.length);
  const hasRoom = boxes.every(({ width }) => width > LABELLED_ACK_WIDTH);
  const duplicates = acks.filter(isDuplicate);
  const style = { isRound: true, from: toId('Receiver') };
  return [
    acks.map(({ packet, confirms }, i) =>
      card(boxes[i]!, hasRoom ? `${confirms}` : '', { ...style, id: toId(`ack ${packet}`) }),
    ),
    duplicates.length > 1 &&
      !hasRoom &&
      card(
        boxAt(onWay, DUPLICATES),
        `${duplicates.length} duplicates of ACK ${duplicates[0]!.confirms}`,
        { isBold: true },
      ),
    latest &&
      card(inset(arrived, 1, 0), `${latest.confirms}`, {
        ...style,
        paint: 'active',
        id: toId(`ack ${latest.packet}`),
      }),
  ];
}

function drawPipe(canvas: Canvas, box: Box, tcp: Connection, isLive: boolean): Drawing {
  const { latest, released, rounds } = tcp;
  const row = rows(inset(box, 8, 0), {
    title: 28,
    above: canvas.pick(4, 20),
    data: 24,
    gap: canvas.pick(12, 16),
    acks: 20,
  });
  const footer = inside(box, 'bottom', [box.width, canvas.pick(28, 36)]);
  const endWidth = canvas.pick(64, 42);
  const [sender, pipe, receiver] = columns(box, [endWidth, '1fr', endWidth], 10);
  const [senderName, , receiverName] = columns(footer, [62, '1fr', 62]);
  const [data, acks] = [cell(pipe, row.data), cell(pipe, row.acks)];
  const toId: ToId = (name) => (isLive ? name : undefined);
  const round = rounds.at(-1);
  const title = round
    ? `${isLive ? 'Round' : 'Earlier, round'} ${rounds.length}: ${round.phase}. `
    : '';
  return [
    rectangle(box, { paint: isLive ? 'sheet' : 'well' }),
    label(row.title, bold(`${title}Window ${tcp.window}`), { anchor: 'start' }),
    arrow(cell(sender, data), cell(receiver, data), { paint: 'soft' }),
    arrow(cell(receiver, acks), cell(sender, acks), { paint: 'soft' }),
    machine(cell(sender, row.gap), '', { id: toId('Sender') }),
    machine(cell(receiver, row.gap), '', { id: toId('Receiver') }),
    label(senderName, 'Sender'),
    label(receiverName, 'Receiver'),
    !round && [
      label(anchor(data, 'top'), 'data packets'),
      label(anchor(acks, 'top'), 'acknowledgements (ACKs)'),
    ],
    drawPackets(canvas, data, tcp, toId),
    drawAcks(acks, tcp, toId),
    latest && [
      curve(
        `M${anchor(acks, 'left')}C${anchor(acks, 'left', TURN_WIDTH)} ${anchor(data, 'left', TURN_WIDTH)} ${anchor(data, 'left')}`,
        { paint: 'active', isBold: true },
      ),
      label(
        canvas.pick(row.title, footer),
        bold(`1 ACK in, ${formatCount(released, 'packet')} out`),
        { anchor: canvas.pick('end', 'middle') },
      ),
    ],
  ];
}

function drawPhases(area: Box, { rounds }: Connection): Drawing {
  const slots = columns(area, ROUNDS);
  return rounds.map(({ phase }, i) => {
    if (phase === rounds[i - 1]?.phase) return null;
    const end = rounds.findIndex((each, at) => at > i && each.phase !== phase);
    const box = enclose(...slots.slice(i, end < 0 ? rounds.length : end));
    const rule = inset(box, 3, 0);
    return [
      line(anchor(rule, 'top-left'), anchor(rule, 'top-right'), { isBold: true }),
      label(inset(box, -2, 0), firstThatFits(phase, ''), { id: `phase ${i}` }),
    ];
  });
}

function drawChart(area: Box, tcp: Connection): Drawing {
  const { rounds, ssthresh } = tcp;
  const row = rows(area, { title: 19, note: 19, plot: '1fr', numbers: 22, phases: 20 });
  const { plot } = columns(row.plot, { names: 42, plot: '1fr', margin: 2 });
  const slots = columns(plot, ROUNDS);
  const toY = scaleLinear([MAX_WINDOW, 0], yRange(plot));
  const lost = rounds.findLast((round) => round.lost)?.lost;
  const recovery = slots[rounds.findLastIndex(({ phase }) => phase === 'recovery')] ?? plot;
  return [
    label(row.title, bold('Congestion window, in packets'), { anchor: 'start' }),
    label(row.numbers, 'Round', { anchor: 'start', paint: 'soft' }),
    line(anchor(plot, 'bottom-left'), anchor(plot, 'bottom-right'), { paint: 'soft' }),
    slots.map((slot, i) => label(cell(slot, row.numbers), `${i + 1}`, { paint: 'soft' })),
    rounds.map(({ window, lost }, i) => {
      const bar = inside(slots[i]!, 'bottom', [0.76 * slots[i]!.width, toY(0) - toY(window)]);
      return [
        rectangle(bar, { paint: i === rounds.length - 1 ? 'active' : 'data', id: `round ${i}` }),
        label(anchor(bar, 'top', 9), `${window}`, { isBold: true, id: `window ${i}` }),
        Boolean(lost) && badge(anchor(bar, 'bottom', -9), 'cross'),
      ];
    }),
    drawPhases(cell(plot, row.phases), tcp),
    Boolean(lost) && label(row.title, bold(`Packet ${lost} was lost`, 'bad'), { anchor: 'end' }),
    ssthresh !== null && [
      line([recovery.x, toY(ssthresh)], [xRange(plot)[1], toY(ssthresh)], {
        isDashed: true,
        id: 'ssthresh',
      }),
      label(row.note, `Dashed line: ssthresh ${ssthresh}`, { anchor: 'end' }),
    ],
  ];
}

export function drawConnection(canvas: Canvas, { tcp, snapshot }: RenoState): Drawing {
  const { live, earlier, chart } = rows(
    canvas,
    { live: canvas.pick(102, 150), earlier: canvas.pick(102, 0), chart: '1fr' },
    6,
  );
  return [
    drawPipe(canvas, live, tcp, true),
    snapshot &&
      tcp.rounds.length > 2 &&
      !canvas.isNarrow &&
      drawPipe(canvas, earlier, snapshot, false),
    drawChart(chart, tcp),
  ];
}
