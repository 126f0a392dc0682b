import { pairs, range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { FrameOf } from '#core/engine.ts';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  between,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  type Point,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  label,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  formatMessage,
  getMessageId,
  getNewest,
  getTail,
  listOnLink,
  listSkipped,
  NAMES,
} from './chain.ts';
import { type ChainState, type chainEngine, hasReadGoneBack, MAX_WRITES } from './engine.ts';

type Frame = FrameOf<typeof chainEngine>;

export const HEIGHT = 372;
const SERVER_Y = 112;
const LOG_TOP = 200;
const ROW_HEIGHT = 29;
const CLIENT_Y = 34;
/** Height at which a client's arrow runs sideways. */
const ROUTE_Y = 60;
/** Distance of each direction of a link from the middle of the servers. */
const LINK_OFFSET = 13;
const SERVER: Size = [44, 46];
const MESSAGE_HEIGHT = 22;
const LOST: Style = { paint: 'bad', isDashed: true };

function getX(canvas: Canvas, server: number): number {
  const { servers } = columns(canvas, {
    left: canvas.pick(161, 34),
    servers: '1fr',
    right: canvas.pick(119, 34),
  });
  return scaleLinear([0, NAMES.length - 1], xRange(servers))(server);
}

/** Draws the tail's answer to a server that has asked for the committed version, under CRAQ. */
function drawVersionQuery(canvas: Canvas, server: number, tail: number, value: number): Drawing {
  const [start, end] = [getX(canvas, tail), getX(canvas, server)];
  const [top, y] = [SERVER_Y + 45, SERVER_Y + 62];
  const via = [
    [start, y],
    [end, y],
  ] as const;
  return [
    arrow([start, top], [end, top], { via, paint: 'accent' }),
    card(boxAt(between(...via), [canvas.pick(98, 77), MESSAGE_HEIGHT]), bold(`tail has ${value}`), {
      outline: 'soft',
      id: `version for ${server}`,
      from: `server ${tail}`,
    }),
  ];
}

/** Draws an arrow between a client and a server, with two corners unless one is above the other. */
function drawRoute(clientX: number, serverX: number, isRead: boolean): Drawing {
  const isAbove = Math.abs(serverX - clientX) < 10;
  const client: Point = [isAbove ? serverX : clientX, CLIENT_Y + 17];
  const server: Point = [serverX, SERVER_Y - SERVER[1] / 2];
  const via: Point[] = isAbove
    ? []
    : [
        [clientX, ROUTE_Y],
        [serverX, ROUTE_Y],
      ];
  return isRead
    ? arrow(server, client, { via: via.toReversed(), paint: 'accent', thickness: 1.5 })
    : arrow(client, server, { via, thickness: 1.5 });
}

function getReadStyle(state: ChainState, value: number): Style {
  if (hasReadGoneBack(state)) return { paint: 'bad' };
  const isCommitted = value <= getNewest(state.chain, getTail(state.chain));
  return isCommitted ? { paint: 'safe' } : { outline: 'soft' };
}

function drawClients(canvas: Canvas, { state, action }: Frame): Drawing {
  const { chain, lastRead } = state;
  const [writerX, readerX] = xRange(inset(canvas, canvas.pick(28, 34)));
  const source =
    lastRead && chain.members.includes(lastRead.server) ? lastRead.server : getTail(chain);
  const isReading = action?.type === 'read';
  const result = beside([readerX, CLIENT_Y], 'left', [canvas.pick(56, 49), MESSAGE_HEIGHT], 18);
  const drawClient = (x: number, name: string): Drawing => [
    machine([x, CLIENT_Y], '', { id: name.toLowerCase() }),
    label([x, 8], bold(name)),
  ];
  return [
    drawClient(writerX, 'Writer'),
    drawRoute(writerX, getX(canvas, chain.members[0]!) - 5, false),
    drawClient(readerX, 'Reader'),
    drawRoute(readerX, getX(canvas, source) + 5, true),
    isReading &&
      lastRead?.asksTail &&
      drawVersionQuery(canvas, lastRead.server, getTail(chain), lastRead.value),
    (isReading || state.config.isGame) &&
      lastRead &&
      card(result, bold(`read ${lastRead.value}`), {
        ...getReadStyle(state, lastRead.value),
        id: `read ${lastRead.value} at ${lastRead.server}`,
        from: `server ${lastRead.server}`,
      }),
  ];
}

function drawMaster({ pick }: Canvas, { chain, lastCrashed, needsRepair }: ChainState): Drawing {
  if (lastCrashed === null) return null;
  const news = needsRepair
    ? `detects ${NAMES[lastCrashed]}’s crash`
    : `new chain: ${chain.members.map((server) => NAMES[server]).join(', ')}`;
  const head: Point = [pick(294, 98), 20];
  return [
    machine(head, ''),
    label(anchor(head, 'right', 22), [bold('Master', 'plain'), news], {
      paint: 'soft',
      anchor: 'start',
    }),
  ];
}

/** Draws one direction of a link, which bends around crashed servers, with its messages. */
function drawLink(canvas: Canvas, { state, action }: Frame, from: number, to: number): Drawing {
  const direction = Math.sign(to - from);
  const isAck = direction < 0;
  const isBent = Math.abs(to - from) > 1;
  const margin = (direction * SERVER[0]) / 2;
  const [start, end] = [getX(canvas, from) + margin, getX(canvas, to) - margin];
  const level = SERVER_Y - LINK_OFFSET * direction;
  const y = isBent ? SERVER_Y + (isAck ? 64 : -38) : level;
  const ramp = canvas.pick(63, 32) * direction;
  const via: Point[] = isBent
    ? [
        [start + ramp, y],
        [end - ramp, y],
      ]
    : [];
  const messages = listOnLink(state.chain, from, to);
  const isResent =
    action?.type === 'repair' &&
    !isAck &&
    state.chain.traffic.some(([, sent]) => messages.includes(sent));
  const writeStyle: Style = isResent ? { paint: 'active', thickness: 3 } : { thickness: 1.5 };

  const middle = (start + end) / 2;
  const shown = messages.slice(0, isBent ? 3 : 2);
  const isShort = !isBent && shown.length > 1;
  const width = isShort ? canvas.pick(27, 21) : canvas.pick(49, 39);
  const writePaint = isResent ? 'active' : 'data';
  return [
    arrow([start, level], [end, level], {
      via,
      ...(isAck ? { paint: 'good', isDashed: true, thickness: 1.5 } : writeStyle),
    }),
    shown.map((message, i) => {
      const x = middle + direction * (width + 3) * ((shown.length - 1) / 2 - i);
      const isRest = i === shown.length - 1 && messages.length > shown.length;
      const text = isShort ? `${message.write}` : formatMessage(message);
      return card(
        boxAt([x, y], [width, MESSAGE_HEIGHT]),
        bold(isRest ? `+${messages.length - i}` : text),
        {
          paint: isAck ? 'safe' : writePaint,
          id: getMessageId(message),
          from: isResent ? `${message.write} at ${from}` : `server ${from}`,
          to: `server ${to}`,
        },
      );
    }),
    messages.length > 0 &&
      button(
        boxAt([middle, y - 9 * direction], [canvas.pick(90, 46), 44]),
        { type: 'deliver', from, to },
        { name: `Deliver the next message from ${NAMES[from]} to ${NAMES[to]}` },
      ),
  ];
}

/** Leaves the messages that a crash has lost on their links. */
function drawLostMessages(canvas: Canvas, { chain }: ChainState): Drawing {
  const lost = chain.traffic.flatMap(([event, message]) => (event === 'lost' ? message : []));
  return lost.map((message) => {
    const { from, to } = message;
    const direction = Math.sign(to - from);
    const onLink = lost.filter((each) => each.from === from && each.to === to);
    const at: Point = [getX(canvas, from + direction / 2), SERVER_Y - LINK_OFFSET * direction];
    const text = onLink.length > 1 ? `${onLink.length} lost` : formatMessage(message);
    return card(
      boxAt(at, [canvas.pick(49, 42), MESSAGE_HEIGHT]),
      bold(message === onLink.at(-1) ? text : ''),
      { ...LOST, id: getMessageId(message) },
    );
  });
}

export function getRole({ chain, needsRepair, lastCrashed }: ChainState, server: number): string {
  if (!chain.members.includes(server)) return 'crashed';
  const listed = needsRepair ? [...chain.members, lastCrashed!] : chain.members;
  if (listed.length === 1) return 'alone';
  if (server === Math.min(...listed)) return 'head';
  return server === Math.max(...listed) ? 'tail' : 'middle';
}

function drawServer(canvas: Canvas, state: ChainState, server: number): Drawing {
  const box = boxAt([getX(canvas, server), SERVER_Y], SERVER);
  const isCrashed = !state.chain.members.includes(server);
  const role = getRole(state, server);
  return [
    machine(box, '', { id: `server ${server}`, width: 38, isSilent: isCrashed }),
    label(
      anchor(box, 'bottom', 13),
      bold(`${NAMES[server]}${role === 'middle' ? '' : `: ${role}`}`),
      { paint: isCrashed ? 'bad' : 'plain' },
    ),
    !isCrashed && button(box, { type: 'crash', server }, { name: `Crash ${NAMES[server]}` }),
  ];
}

/** Returns the row of the logs that holds a write. */
const placeWrite = ({ width }: Canvas, write: number): Box => ({
  x: 0,
  y: LOG_TOP + (write - 1) * ROW_HEIGHT,
  width,
  height: ROW_HEIGHT,
});

function drawLog(canvas: Canvas, { state: { chain }, action }: Frame, server: number): Drawing {
  const resent = action?.type === 'repair' ? chain.traffic.map(([, message]) => message) : [];
  const isAlive = chain.members.includes(server);
  const sender = chain.members[chain.members.indexOf(server) - 1];
  const size: Size = [canvas.pick(84, 60), 24];
  return range(1, MAX_WRITES + 1).map((write) => {
    const box = boxAt(cell(getX(canvas, server), placeWrite(canvas, write)), size);
    const copy = resent.find((message) => message.kind === 'write' && message.write === write);
    if (chain.logs[server]!.includes(write)) {
      let paint: Paint = write <= chain.acked[server]! ? 'done' : 'data';
      if (copy?.from === server) paint = 'active';
      return card(box, bold(`x = ${write}`), {
        paint: isAlive ? paint : 'soft',
        isDashed: !isAlive,
        id: `${write} at ${server}`,
        from: sender === undefined ? 'writer' : `${write} at ${sender}`,
      });
    }
    if (isAlive && listSkipped(chain, server).includes(write))
      return card(box, bold('skipped'), LOST);
    return copy?.to === server && card(box, bold('missing'), { paint: 'current', isDashed: true });
  });
}

/** Shades the committed writes, and states each server's newest value. */
function drawCommitted(canvas: Canvas, { chain, writeCount }: ChainState): Drawing {
  const committed = Math.max(...chain.acked);
  const placeUpTo = (write: number): Box =>
    enclose(inset(placeWrite(canvas, 1), 0, -2), placeWrite(canvas, write));
  const placeName = (write: number): Box => inset(placeWrite(canvas, write), canvas.pick(7, 0), 0);
  const hasUncommitted = getNewest(chain, chain.members[0]!) > committed;
  return [
    card(placeUpTo(MAX_WRITES), bold(writeCount > 0 ? '' : 'No server has stored a write yet.'), {
      paint: 'well',
    }),
    committed > 0 && [
      rectangle(placeUpTo(committed), { paint: 'safe', outline: 'clear' }),
      label(placeName(canvas.pick(1, 0.1)), bold('Committed'), { anchor: 'start', paint: 'good' }),
    ],
    hasUncommitted &&
      !canvas.isNarrow &&
      label(placeName(committed + 1), bold('Not committed'), {
        anchor: 'start',
        id: 'not committed',
      }),
    chain.members.map((server) => {
      const value = getNewest(chain, server);
      return label(
        [getX(canvas, server), HEIGHT - 11],
        `${NAMES[server]} has ${value}`,
        value > committed ? { paint: 'soft' } : { paint: 'good', isBold: true },
      );
    }),
  ];
}

export function drawChain(canvas: Canvas, frame: Frame): Drawing {
  const { state } = frame;
  const { chain, needsRepair, lastCrashed } = state;
  const links = pairs(chain.members).filter(
    ([from, to]) => !(needsRepair && from < lastCrashed! && lastCrashed! < to),
  );
  return [
    drawClients(canvas, frame),
    drawMaster(canvas, state),
    drawCommitted(canvas, state),
    NAMES.map((_, server) => [drawServer(canvas, state, server), drawLog(canvas, frame, server)]),
    drawLostMessages(canvas, state),
    links.map(([from, to]) => [
      drawLink(canvas, frame, from, to),
      chain.acked.some(Boolean) && drawLink(canvas, frame, to, from),
    ]),
  ];
}
