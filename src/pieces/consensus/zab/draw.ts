import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  boxAt,
  centre,
  columns,
  inset,
  type Point,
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
} from '#drawing/sketch/shapes.ts';
import type { ZabAction } from './engine.ts';
import {
  type Ensemble,
  formatZxid,
  getRole,
  getValue,
  isStale,
  listInFlight,
  MAX_WRITES,
  NAMES,
  type Proposal,
  SERVERS,
} from './model.ts';

const ACK: Size = [54, 24];
const CLIENT: Size = [108, 44];
const SERVER_BUTTON: Size = [44, 44];
const MESSAGE_BUTTON: Size = [54, 44];
const MACHINE_Y = 134;
const Y = { rule: 12, client: 30, vote: 50, bypass: 90, aboveMachine: 112, role: 167, detail: 186 };
const LOG_HEADER = 25.5;
const ENTRY = { height: 25, pitch: 29 };

function placeLog(canvas: Canvas, server: number): Box {
  const { logs } = rows(inset(canvas, canvas.pick(25, 3), 5), { servers: '1fr', logs: 143 });
  return columns(logs, SERVERS.length, canvas.pick(40, 7))[server]!;
}

const placeEntry = (log: Box, row: number): Box => ({
  ...inset(log, 6),
  y: log.y + LOG_HEADER + row * ENTRY.pitch,
  height: ENTRY.height,
});

const getX = (canvas: Canvas, server: number): number => centre(placeLog(canvas, server))[0];
const formatProposal = (each: Proposal): string => `${formatZxid(each)} x = ${each.value}`;

/** Height of the connection between two servers. The one between A and C passes above B. */
const getLinkY = (from: number, to: number): number =>
  Math.abs(from - to) === 2 ? Y.bypass : MACHINE_Y;
function getMessagePosition(canvas: Canvas, from: number, to: number): Point {
  return [(getX(canvas, to) + getX(canvas, to + Math.sign(from - to))) / 2, getLinkY(from, to)];
}

function drawLink(
  canvas: Canvas,
  state: Ensemble,
  server: number,
  action: ZabAction | null,
): Drawing {
  const { leader } = state;
  if (leader === null || leader === server || state.servers[server]!.status === 'crashed')
    return [];
  const [from, to] = [getX(canvas, leader), getX(canvas, server)];
  const gap = Math.sign(to - from) * 19;
  const at = getMessagePosition(canvas, leader, server);
  const via: Point[] = [
    [from + gap, Y.bypass],
    [to - gap, Y.bypass],
  ];
  const shapes: Drawing[] = [
    at[1] === MACHINE_Y
      ? arrow([from + gap, MACHINE_Y], [to - gap, MACHINE_Y])
      : arrow([from + gap / 2, Y.aboveMachine], [to - gap / 2, Y.aboveMachine], { via }),
  ];
  const [next, ...later] = listInFlight(state, server);
  if (next)
    shapes.push(
      card(
        boxAt(at, [later.length > 0 ? 62 : 54, 24]),
        formatZxid(next) + (later.length > 0 ? ` +${later.length}` : ''),
        { paint: 'active', isBold: true, id: `${server} ${next.value}`, from: `server ${leader}` },
      ),
    );
  if (action?.type === 'deliver' && action.server === server)
    shapes.push(
      card(boxAt(at, ACK), leader < server ? '← ack' : 'ack →', {
        paint: 'good',
        id: 'ack',
        from: `server ${server}`,
      }),
    );
  return shapes;
}

function drawServer(canvas: Canvas, state: Ensemble, server: number): Drawing {
  const log = placeLog(canvas, server);
  const [x] = centre(log);
  const own = state.servers[server]!;
  const isDown = own.status === 'crashed';
  const isLeader = server === state.leader;
  const detail =
    state.leader === null || own.status !== 'up'
      ? `last zxid ${formatZxid(own.log.at(-1))}`
      : `x = ${getValue(own)}`;
  return [
    machine([x, MACHINE_Y], NAMES[server]!, {
      paint: isDown ? 'bad' : 'plain',
      id: `server ${server}`,
    }),
    isDown && badge([x + 16, MACHINE_Y - 16], 'cross'),
    label([x, Y.role], getRole(state, server) + (isLeader ? `, epoch ${state.epoch}` : ''), {
      isBold: isLeader || isDown,
      paint: isDown ? 'bad' : 'plain',
    }),
    label([x, Y.detail], detail, { isBold: true }),
    rectangle(log, { paint: 'well' }),
    label(anchor(log, 'top', -LOG_HEADER / 2), 'Log: zxid, write', { paint: 'soft' }),
    own.log.map((each, row) =>
      card(placeEntry(log, row), formatProposal(each), {
        paint: row < own.applied ? 'done' : 'data',
        isBold: true,
        id: `${server} ${each.value}`,
        from: isLeader ? 'Writer' : `${state.leader} ${each.value}`,
      }),
    ),
  ];
}

/** Draws the survivors' votes, and marks the winner once there is a leader. */
function drawElection(canvas: Canvas, { servers, leader, votes, wasTie }: Ensemble): Drawing {
  const rule = wasTie ? 'Equal zxids, so the higher ID wins' : 'The higher zxid wins';
  return [
    label([getX(canvas, 1), Y.rule], leader === null ? 'Election: no reads or writes' : rule, {
      paint: leader === null ? 'bad' : 'accent',
      isBold: true,
    }),
    SERVERS.filter((server) => servers[server]!.status === 'up').map((server) => {
      const x = getX(canvas, server);
      const zxid = leader === null ? formatZxid(servers[server]!.log.at(-1)) : votes[server];
      const paint = server === leader ? 'accent' : 'plain';
      return [
        line([x, Y.vote], [x, Y.aboveMachine], { paint, isDashed: true }),
        card(
          boxAt([x, Y.vote], [canvas.pick(130, 110), 44]),
          [`zxid ${zxid}`, `server ID ${server + 1}`],
          { paint, isBold: true, id: `vote ${server}`, from: `server ${server}` },
        ),
      ];
    }),
  ];
}

/** Draws the proposals that a server has just removed, in the free rows of its log. */
function drawDiscarded(canvas: Canvas, { servers, discarded }: Ensemble, server: number): Drawing {
  const log = placeLog(canvas, server);
  const first = servers[server]!.log.length;
  const shapes = discarded.map((each, i) =>
    card(placeEntry(log, first + i), formatProposal(each), {
      paint: 'bad',
      isStruck: true,
      isBold: true,
      id: `${server} ${each.value}`,
    }),
  );
  const next = first + discarded.length;
  if (discarded.length > 0 && next < MAX_WRITES)
    shapes.push(label(placeEntry(log, next), 'discarded', { paint: 'bad', isBold: true }));
  return shapes;
}

function drawClient(canvas: Canvas, state: Ensemble, action: ZabAction | null): Drawing {
  const name = action?.type === 'read' || action?.type === 'sync' ? 'Reader' : 'Writer';
  const draw = (server: number, text: string, paint: Paint, isReply: boolean): Drawing => {
    const x = getX(canvas, server);
    const client = boxAt([x, Y.client], CLIENT);
    const [top, bottom] = [anchor(client, 'bottom', 4), [x, Y.aboveMachine] as const];
    return [
      card(client, [name, text], { paint, isBold: true, id: name }),
      arrow(isReply ? bottom : top, isReply ? top : bottom, { paint, isBold: true }),
    ];
  };
  if (action?.type === 'sync') return draw(action.server, 'sync', 'accent', false);
  if (action?.type === 'read') {
    const value = getValue(state.servers[action.server]!);
    return isStale(state, action.server)
      ? draw(action.server, `stale: x = ${value}`, 'bad', true)
      : draw(action.server, `reads x = ${value}`, 'good', true);
  }
  if (state.leader === null || action?.type === 'elect') return drawElection(canvas, state);
  const { log, applied } = state.servers[state.leader]!;
  if (action?.type === 'commit') return draw(state.leader, 'confirmed', 'good', true);
  return draw(
    state.leader,
    log.length > applied ? `writes x = ${state.writes}` : 'idle',
    'plain',
    false,
  );
}

export const drawEnsemble = (
  canvas: Canvas,
  state: Ensemble,
  action: ZabAction | null,
): Drawing => [
  SERVERS.map((server) => drawServer(canvas, state, server)),
  SERVERS.map((server) => drawLink(canvas, state, server, action)),
  drawClient(canvas, state, action),
  action?.type === 'rejoin' && drawDiscarded(canvas, state, action.server),
];

export const drawButtons = (canvas: Canvas, state: Ensemble): Drawing =>
  SERVERS.flatMap((server) => {
    const type = state.servers[server]!.status === 'crashed' ? 'restart' : 'crash';
    const targets: Drawing[] = [
      button(boxAt([getX(canvas, server), MACHINE_Y], SERVER_BUTTON), { type, server }),
    ];
    if (listInFlight(state, server).length > 0)
      targets.push(
        button(boxAt(getMessagePosition(canvas, state.leader!, server), MESSAGE_BUTTON), {
          type: 'deliver',
          server,
        }),
      );
    return targets;
  });
