import {
  anchor,
  type Box,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawPreferences, drawServer, drawTables, HEADING, PAINTS } from './draw-tables.ts';
import { buildTable, getSlot, isFull, NAMES, type TrackingState } from './engine.ts';

const PACKET: Size = [14, 12];
const CLIENT: Size = [28, 32];
const SERVER: Size = [48, 48];

interface Network {
  readonly client: Box;
  readonly balancers: readonly Box[];
  readonly servers: readonly Box[];
}

function drawBalancer(
  canvas: Canvas,
  network: Network,
  state: TrackingState,
  balancer: number,
): Drawing {
  const box = network.balancers[balancer]!;
  const row = rows(inset(box, 8, 0), {
    title: '1fr',
    names: canvas.pick(22, 18),
    tables: 26,
    note: 17,
  });
  const [entry, gap, lookup] = columns(inset(row.tables, canvas.pick(14, 4), 0), [
    '1fr',
    canvas.pick(150, 28),
    '1fr',
  ]);
  const route = state.routes[balancer];
  const isWaiting = state.waitingAt === balancer;
  const known = state.entries[balancer] ?? null;
  const hashed = buildTable(state).slots[getSlot(state)]!;
  const drawPacket = (at: Point): Drawing =>
    rectangle(boxAt(at, PACKET), { paint: 'active', id: `packet ${balancer}`, from: 'client' });
  const target = route && anchor(network.servers[route.server]!, 'left');
  return [
    rectangle(box, { paint: 'sheet' }),
    label(row.title, `Balancer ${balancer + 1}`, HEADING),
    label(centre(cell(entry, row.names)), 'Connection table', { paint: 'soft' }),
    known === null
      ? card(entry, 'no entry', { paint: 'well' })
      : card(entry, `client → ${NAMES[known]}`, { paint: PAINTS[known] }),
    route?.isHit
      ? label(anchor(lookup, 'top'), 'hit: no lookup', { paint: 'good' })
      : [
          label(cell(lookup, row.names), 'Lookup table', { paint: 'soft' }),
          card(lookup, `slot ${getSlot(state)} → ${NAMES[hashed]}`, { paint: PAINTS[hashed] }),
        ],
    (route || isWaiting) &&
      arrow(anchor(network.client, 'right'), anchor(entry, 'left', 3), { isBold: true }),
    isWaiting && drawPacket(anchor(entry, 'left')),
    route &&
      !route.isHit && [
        arrow(entry, lookup, { isBold: true }),
        label(canvas.pick(anchor(gap, 'top'), row.note), 'miss: hash'),
      ],
    route &&
      target && [
        line(route.isHit ? entry : lookup, target, {
          via: [anchor(cell(box, row.tables), 'right')],
          paint: route.result === 'resets' ? 'bad' : 'good',
          isBold: true,
        }),
        drawPacket(target),
      ],
  ];
}

function drawStatus(canvas: Canvas, box: Box, state: TrackingState, server: number): Drawing {
  const result = state.routes.findLast((route) => route?.server === server)?.result;
  const status = state.live.includes(server) ? result : 'failed';
  return (
    status &&
    label(canvas.pick(anchor(box, 'right', -4), anchor(box, 'bottom', 4)), bold(status), {
      paint: result && result !== 'resets' ? 'good' : 'bad',
      anchor: canvas.pick('start', 'middle'),
    })
  );
}

function drawNetwork(canvas: Canvas, area: Box, state: TrackingState): Drawing {
  const { title, body } = rows(area, { title: 16, body: '1fr' }, canvas.pick(10, 4));
  const column = columns(body, {
    client: 36,
    requests: canvas.pick(46, 14),
    balancers: '1fr',
    routes: canvas.pick(38, 16),
    servers: SERVER[0],
    status: canvas.pick(68, 4),
  });
  const { servers } = rows(cell(column.servers, area), {
    margin: canvas.pick(24, 12),
    servers: '1fr',
  });
  const network: Network = {
    client: boxAt(column.client, CLIENT),
    balancers: rows(column.balancers, 2, canvas.pick(8, 4)),
    servers: rows(servers, NAMES.length).map((box) => inside(box, 'top', SERVER)),
  };
  return [
    label(title, `3. The client’s connection hashes to slot ${getSlot(state)}`, HEADING),
    machine(network.client, '', { id: 'client' }),
    label(anchor(network.client, 'bottom', 8), 'Client'),
    network.balancers.map((_, balancer) => drawBalancer(canvas, network, state, balancer)),
    network.servers.map((box, server) => [
      drawServer(box, state, server),
      drawStatus(canvas, box, state, server),
      button(box, { type: 'toggle', server }),
    ]),
  ];
}

export function drawMaglev(canvas: Canvas, state: TrackingState): Drawing {
  const { filling, network } = rows(inset(canvas, 2, 1), {
    filling: canvas.pick(168, 212),
    network: '1fr',
  });
  const [lists, tables] = canvas.pick(columns(filling, 2), rows(filling, [95, '1fr']));
  return [
    drawPreferences(canvas, lists, state),
    drawTables(canvas, tables, state),
    isFull(state)
      ? drawNetwork(canvas, network, state)
      : card(network, 'Next: two load balancers use this table', { paint: 'soft' }),
  ];
}
