import { range } from 'd3-array';
import {
  anchor,
  type Box,
  beside,
  between,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  button,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { getCommitted, NAMES, type StorageAction, type StorageState, VALUES } from './engine.ts';

const RECORD_HEIGHT = 22;
const BUTTON_HEIGHT = 44;
const NODE: Size = [32, 40];
const CACHE: Size = [96, 42];
const REQUEST: Size = [60, 42];

function layOut(canvas: Canvas) {
  const row = rows(inset(canvas, 1, 0), {
    compute: 60,
    fork: 10,
    messages: 36,
    storage: 14,
    logs: 120,
    feeds: 22,
    pages: 72,
    pointer: 11,
    branch: 26,
  });
  const { servers, aside } = columns(row.logs, { servers: '1fr', aside: canvas.pick(140, 62) }, 4);
  const logs = columns(servers, NAMES.length, canvas.pick(14, 6));
  const node = boxAt(cell(servers, row.compute), NODE);
  return {
    ...row,
    logs,
    aside,
    node,
    cache: beside(node, 'right', CACHE, canvas.pick(56, 16)),
    recordWidth: canvas.pick(96, 70),
  };
}
type Boxes = ReturnType<typeof layOut>;

const formatRecord = (record: number): string => `${record}: x = ${VALUES[record]}`;

function drawCompute(boxes: Boxes, { compute, cache, node, written }: StorageState): Drawing {
  const isDown = compute === 'crashed';
  const name = bold(node > 1 ? 'New compute node' : 'Compute node', 'plain');
  return [
    machine(boxes.node, `${node}`, { paint: isDown ? 'bad' : 'plain', id: `node ${node}` }),
    isDown && badge(anchor(inset(boxes.node, 0, 4), 'top-right'), 'cross'),
    label(anchor(boxes.node, 'left', 6), [name, isDown ? 'crashed' : 'runs the queries'], {
      anchor: 'end',
      paint: isDown ? 'bad' : 'soft',
    }),
    cache === null
      ? card(boxes.cache, 'empty cache', { paint: 'soft', isDashed: true })
      : card(boxes.cache, ['Cached page', `x = ${cache}`], {
          isBold: true,
          id: 'cache',
          from: `history ${written}`,
        }),
  ];
}

function drawLog(box: Box, { recordWidth }: Boxes, state: StorageState, server: number): Drawing {
  const { title, body } = rows(box, { title: 41, body: '1fr', margin: 4 });
  const slots = rows(body, VALUES.length - 1);
  return [
    rectangle(box, { paint: 'well' }),
    label(title, [
      bold(`Log server ${NAMES[server]}`),
      { text: `zone ${server + 1}`, paint: 'soft' },
    ]),
    range(1, state.logs[server]! + 1).map((record) =>
      card(boxAt(slots[record - 1]!, [recordWidth, RECORD_HEIGHT]), formatRecord(record), {
        paint: record <= getCommitted(state) ? 'done' : 'data',
        isBold: true,
        id: `log ${server} ${record}`,
        from: `node ${state.node}`,
      }),
    ),
  ];
}

/** Draws the way from the compute node to a log server, with the records on it. */
function drawMessage(
  log: Box,
  { node, messages, recordWidth }: Boxes,
  { logs, written }: StorageState,
  server: number,
): Drawing {
  const next = logs[server]! + 1;
  const place = cell(log, messages);
  const hasBacklog = written > next;
  const box = inset(boxAt(place, [recordWidth, RECORD_HEIGHT]), hasBacklog ? -9 : 0, 0);
  return [
    arrow(anchor(node, 'bottom'), log, { via: [anchor(place, 'top')] }),
    next <= written && [
      card(box, hasBacklog ? `records ${next}–${written}` : formatRecord(next), {
        paint: 'active',
        isBold: true,
        id: `log ${server} ${next}`,
        from: 'cache',
      }),
      button(boxAt(box, [recordWidth, BUTTON_HEIGHT]), { type: 'deliver', server }),
    ],
  ];
}

function drawBranch(canvas: Canvas, row: Box, origin: Box, record: number): Drawing {
  const box = boxAt(cell(origin, row), [canvas.pick(128, 108), row.height]);
  const style: Style = { paint: 'accent', isBold: true };
  return [
    arrow(origin, box, style),
    card({ ...box, x: Math.max(row.x, box.x) }, `Branch: x = ${VALUES[record]}`, {
      ...style,
      id: 'branch',
      from: `history ${record}`,
    }),
  ];
}

function drawPageServer(canvas: Canvas, boxes: Boxes, state: StorageState): Drawing {
  const { received, written, branch } = state;
  const { title, body } = rows(inset(boxes.pages, 8, 0), { title: 26, body: 40 });
  const slots = columns(
    inset(body, canvas.pick(33, 0), 0),
    VALUES.map(() => boxes.recordWidth),
    canvas.pick(30, 14),
  );
  const history = slots.map((slot, record) => (record === 0 ? slot : inset(slot, 0, 5)));
  const source = state.logs.findIndex((last) => last >= received);
  const last = state.compute === 'waiting' ? written : received;
  return [
    rectangle(boxes.pages, { paint: 'well' }),
    label(title, bold('Page server'), { anchor: 'start' }),
    label(title, `can build the page with x = ${VALUES[received]}`, { anchor: 'end' }),
    boxes.logs.map((log) => arrow(log, cell(log, boxes.pages))),
    card(history[0]!, ['Old page', `x = ${VALUES[0]}`], { isBold: true, id: 'history 0' }),
    range(1, last + 1).map((record) => [
      label(between(history[record - 1]!, history[record]!), '+'),
      record > received
        ? card(history[record]!, `${record}: missing`, { paint: 'bad', isDashed: true })
        : card(history[record]!, formatRecord(record), {
            paint: 'done',
            isBold: true,
            id: `history ${record}`,
            from: `log ${source} ${record}`,
          }),
    ]),
    range(received + 1).map((record) =>
      button(boxAt(history[record]!, [boxes.recordWidth, BUTTON_HEIGHT]), {
        type: 'branch',
        record,
      }),
    ),
    branch !== null && drawBranch(canvas, boxes.branch, history[branch]!, branch),
  ];
}

function drawRequest(
  canvas: Canvas,
  boxes: Boxes,
  { compute, written, cache, node }: StorageState,
): Drawing {
  const [x] = canvas.pick(centre(boxes.aside), anchor(boxes.aside, 'right', -5));
  const server = cell(x, boxes.pages);
  const way = { via: [cell(x, boxes.cache)], isBold: true };
  const box = boxAt(boxes.aside, REQUEST);
  if (compute === 'waiting')
    return [
      arrow(boxes.cache, server, { ...way, paint: 'accent' }),
      card(box, written > 0 ? ['read at', `record ${written}`] : 'read', {
        paint: 'accent',
        id: 'request',
        from: `node ${node}`,
      }),
    ];
  return [
    arrow(server, boxes.cache, { ...way, paint: 'good' }),
    card(box, ['returns', `x = ${cache}`], { paint: 'good', isBold: true, id: 'request' }),
  ];
}

/** Draws the network boundary between the compute node and the storage service. */
const drawBoundary = ({ storage, aside }: Boxes): Drawing => [
  line(anchor(storage, 'top-left'), anchor(storage, 'top-right'), {
    paint: 'soft',
    isDashed: true,
  }),
  label([aside.x, storage.y], ['compute', 'storage'], {
    anchor: 'start',
    paint: 'soft',
    lineHeight: 24,
  }),
];

export function drawStorage(
  canvas: Canvas,
  state: StorageState,
  action: StorageAction | null,
): Drawing {
  const boxes = layOut(canvas);
  return [
    drawBoundary(boxes),
    boxes.logs.map((log, server) => [
      drawLog(log, boxes, state, server),
      state.compute !== 'crashed' && drawMessage(log, boxes, state, server),
    ]),
    drawPageServer(canvas, boxes, state),
    drawCompute(boxes, state),
    (state.compute === 'waiting' || action?.type === 'answer') && drawRequest(canvas, boxes, state),
  ];
}
