import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  cell,
  columns,
  enclose,
  inset,
  rows,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  card,
  type Drawing,
  label,
  line,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import {
  type DownloadState,
  FILE_MB,
  FIRST_ADDRESS,
  getNewPart,
  listMessages,
  NEW_ADDRESSES,
  PROTOCOLS,
  type Protocol,
  STEP,
} from './model.ts';

/** Row of the message that is lost when the address changes. */
const CHANGE_ROW = 2;
const MESSAGE_ROWS = 8;
const LINE_HEIGHT = 14;
const HEADING = { anchor: 'start', isBold: true, lineHeight: LINE_HEIGHT } as const;
/** Distances of the lanes from the left of a half. On a phone, both addresses share a lane. */
const LANES = {
  wide: { old: 46, new: 134, server: 316 },
  narrow: { old: 12, new: 12, server: 166 },
};

/** Divides one protocol's half of the picture. */
function layOutHalf(canvas: Canvas, box: Box) {
  const row = rows(inset(box, 6, 0), {
    title: canvas.pick(24, 36),
    phone: canvas.pick(16, 0),
    names: 18,
    lanes: '1fr',
    heading: 18,
    connections: canvas.pick(68, 96),
  });
  const [before, change, after] = rows(inset(row.lanes, 0, -3), [
    '3fr',
    canvas.pick(0, 35),
    '5fr',
    9,
  ]);
  const messages = [...rows(before, CHANGE_ROW + 1), ...rows(after, MESSAGE_ROWS - CHANGE_ROW - 1)];
  const getLane = (name: keyof typeof LANES.wide): Box =>
    cell(box.x + LANES[canvas.layout][name], row.lanes);
  return {
    ...row,
    change,
    messages,
    oldLane: getLane('old'),
    newLane: getLane('new'),
    server: getLane('server'),
  };
}
type Half = ReturnType<typeof layOutHalf>;

function drawNames(
  canvas: Canvas,
  half: Half,
  { change }: DownloadState,
  protocol: Protocol,
): Drawing {
  const { names, oldLane, newLane, server } = half;
  const title = [
    `${protocol} finds a connection`,
    protocol === 'TCP' ? 'by addresses and ports' : 'by its ID',
  ];
  const newName = bold(change === 'rebind' ? 'New port' : 'Mobile', 'b');
  const ending = bold(change === 'move' ? 'Wi-Fi ends' : 'Port closed', 'bad');
  if (canvas.isNarrow)
    return [
      label(half.title, title, HEADING),
      label(names, bold('Phone on Wi-Fi', 'a'), HEADING),
      label(names, bold('Server'), { anchor: 'end' }),
      change && label(anchor(half.change, 'left'), ['', ending, newName], HEADING),
    ];
  const phone = inset(cell(enclose(oldLane, newLane), half.phone), 20, 0);
  return [
    label(half.title, title.join(' '), HEADING),
    label(phone, 'Phone'),
    [oldLane, newLane].map((lane) =>
      line(phone, cell(lane, names), { via: [cell(lane, phone)], paint: 'soft' }),
    ),
    label(cell(oldLane, names), bold('Wi-Fi', 'a')),
    label(cell(newLane, names), newName),
    label(cell(server, names), bold('Server')),
    change && label(anchor(cell(oldLane, half.change), 'bottom', 18), ending),
  ];
}

function drawLanes(canvas: Canvas, half: Half, { change }: DownloadState): Drawing {
  const { oldLane, newLane, server } = half;
  const cut = anchor(cell(oldLane, half.change), 'top');
  const resumed = anchor(cell(newLane, half.change), 'bottom', canvas.pick(0, 7));
  return [
    line(anchor(oldLane, 'top'), change ? cut : anchor(oldLane, 'bottom', -LINE_HEIGHT), {
      paint: 'a',
      isBold: true,
    }),
    !canvas.isNarrow &&
      line(anchor(newLane, 'top'), anchor(newLane, 'bottom'), { paint: 'soft', isDashed: true }),
    line(anchor(server, 'top'), anchor(server, 'bottom'), { isBold: true }),
    change && [
      line(resumed, anchor(newLane, 'bottom'), { paint: 'b', isBold: true }),
      badge(cut, 'cross'),
    ],
  ];
}

function drawMessages(half: Half, state: DownloadState, protocol: Protocol): Drawing {
  return listMessages(state, protocol).map(({ text, direction }, i, { length }) => {
    const isNew = i > CHANGE_ROW;
    const getWay = (lane: Box): Box =>
      inset(cell(enclose(lane, half.server), half.messages[i]!), 3, 0);
    const way = getWay(isNew ? half.newLane : half.oldLane);
    const [phone, server] = [anchor(way, 'bottom-left'), anchor(way, 'bottom-right')];
    const { note } = rows(getWay(half.newLane), { above: '1fr', note: 18, below: 2 });
    if (direction === 'lost')
      return [
        line(server, anchor(phone, 'right', 7), { paint: 'bad', isDashed: true }),
        label(note, text, { paint: 'bad' }),
      ];
    const style: Style = { paint: isNew ? 'b' : 'a', isBold: true };
    return [
      i === length - 1
        ? card(note, text, { paint: 'active', id: `${protocol} latest` })
        : label(note, text),
      direction !== 'down' && arrow(phone, server, style),
      direction !== 'up' && arrow(server, phone, style),
    ];
  });
}

interface Connection {
  readonly name: string;
  readonly progress: string;
  readonly paint: Paint;
  /** Ranges of the file that have arrived, in megabytes. */
  readonly parts: readonly (readonly [from: number, to: number, paint: Paint])[];
}

function drawConnection(
  canvas: Canvas,
  area: Box,
  id: string,
  { name, progress, paint, parts }: Connection,
): Drawing {
  const [entry, rest] = canvas.pick(columns(area, 2, 12), rows(area, [35, '1fr'], 2));
  const { track, note } = rows(rest, { track: canvas.pick(9, 7), note: '1fr' });
  const toX = scaleLinear([0, FILE_MB], xRange(track));
  const text = `${progress} of ${FILE_MB} MB`;
  return [
    card(entry, canvas.pick(name, [name, text]), { paint }),
    !canvas.isNarrow && label(note, text, { ...HEADING, paint }),
    rectangle(track, { paint: 'well', id }),
    parts.map(([from, to, paint]) =>
      rectangle(enclose(cell(toX(from), track), cell(toX(to), track)), {
        paint,
        id: `${id} ${paint}`,
      }),
    ),
  ];
}

function drawConnections(
  canvas: Canvas,
  area: Box,
  state: DownloadState,
  protocol: Protocol,
): Drawing {
  const { change, since, received } = state;
  const { first, second } = rows(area, { first: '1fr', second: '1fr', margin: 0 }, 5);
  const [start, end] = getNewPart(state, protocol);
  const address = change && since >= STEP.recognized ? NEW_ADDRESSES[change] : FIRST_ADDRESS;
  if (protocol === 'QUIC')
    return [
      drawConnection(canvas, first, 'QUIC', {
        name: 'ID a7 or c2',
        progress: `${end}`,
        paint: 'good',
        parts: [
          [0, received, 'a'],
          [start, end, 'b'],
        ],
      }),
      label(second, firstThatFits(`Client’s address: ${address}`, ['Client’s address:', address]), {
        anchor: 'start',
      }),
    ];
  const hasReconnected = since >= (change === 'move' ? STEP.recognized : STEP.validated);
  return [
    drawConnection(canvas, first, 'old TCP', {
      name: FIRST_ADDRESS,
      progress: `${change ? 'stuck at ' : ''}${received}`,
      paint: change ? 'bad' : 'a',
      parts: [[0, received, 'a']],
    }),
    hasReconnected &&
      drawConnection(canvas, second, 'new TCP', {
        name: change === 'move' ? address : '192.0.2.7:6002',
        progress: `${end}`,
        paint: 'b',
        parts: [
          [0, start, 'a'],
          [start, end, 'b'],
        ],
      }),
  ];
}

export function drawDownloads(canvas: Canvas, state: DownloadState): Drawing {
  return columns(canvas, PROTOCOLS.length, canvas.pick(12, 4)).map((box, i) => {
    const protocol = PROTOCOLS[i]!;
    const half = layOutHalf(canvas, box);
    return [
      rectangle(box, { paint: 'sheet' }),
      drawLanes(canvas, half, state),
      drawNames(canvas, half, state, protocol),
      drawMessages(half, state, protocol),
      label(half.heading, 'Server’s connections', { anchor: 'start', paint: 'soft' }),
      drawConnections(canvas, half.connections, state, protocol),
    ];
  });
}
