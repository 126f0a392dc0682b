import {
  anchor,
  type Box,
  boxAt,
  centre,
  columns,
  inset,
  inside,
  type Point,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, curve, type Drawing, label, machine, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { assignByModulo, KEY_LABELS, SERVER_NAMES } from './ring.ts';
import { SERVER_PAINTS } from './ring-layout.ts';
import { getMoves, type RingState } from './state.ts';

/** Length for which a route leaves its key vertically, on a phone. */
const BEND = 34;

const placePanel = (canvas: Canvas): Box =>
  canvas.pick(
    inside(canvas, 'right', [280, canvas.height]),
    inside(canvas, 'bottom', [canvas.width, 138]),
  );

/** Servers with their keys under modulo hashing: a column, or on a phone a row. */
interface Shelf {
  readonly shapes: Drawing;
  /** Position of each key. */
  readonly places: readonly Point[];
}

function drawShelf(canvas: Canvas, servers: readonly number[], isAfter: boolean): Shelf {
  const owners = assignByModulo(servers);
  const shapes: Drawing[] = [];
  const places: Point[] = [];
  const pitch = canvas.pick(18, 20);
  const padding = canvas.pick(36, 26) / servers.length;
  const panel = canvas.turnBox(placePanel(canvas));
  const tracks = columns(panel, {
    margin: canvas.pick(8, 24),
    before: canvas.pick(78, 40),
    routes: '1fr',
    after: canvas.pick(78, 40),
    edge: canvas.pick(8, 4),
  });
  const shelf = isAfter ? tracks.after : tracks.before;
  const [inner, outer] = isAfter ? (['left', 'right'] as const) : (['right', 'left'] as const);
  const [across] = anchor(shelf, inner, -canvas.pick(20, 12));
  let start: number = canvas.pick(48, 3);
  for (const server of servers) {
    const keys = [...owners.keys()].filter((key) => owners[key] === server);
    const length = keys.length * pitch + padding - 3;
    const middle = start + length / 2;
    const style = { paint: SERVER_PAINTS[server]!, isBold: false };
    const name = SERVER_NAMES[server]!;
    const box = { ...shelf, y: start, height: length };
    const nameAt = anchor(box, outer, -canvas.pick(19, 9));
    const drawName = !canvas.isNarrow && keys.length > 1 ? machine : label;
    shapes.push(
      canvas.turn([
        rectangle(box, style),
        drawName(nameAt, name, canvas.pick(style, { isBold: true })),
      ]),
    );
    for (const [i, key] of keys.entries()) {
      const along = middle + (i - (keys.length - 1) / 2) * pitch;
      places[key] = canvas.pick([across, along], [along, across]);
    }
    start += length + 3;
  }
  return { shapes, places };
}

/** Draws the keys under modulo hashing, and their moves if the servers have just changed. */
export function drawModulo(canvas: Canvas, state: RingState): Drawing {
  const { servers } = state;
  const formerServers = state.focus === 'moves' ? state.formerServers : null;
  const former = formerServers ?? servers;
  const before = drawShelf(canvas, former, false);
  const size = [canvas.pick(30, 19), 17] as const;
  const rule = `hash mod ${former.length}`;
  const panel = placePanel(canvas);
  const row = rows(inset(panel, canvas.pick(8, 4), canvas.pick(5, 2)), { title: 20, rule: 20 });
  const title = canvas.pick(
    'Modulo',
    `Modulo: ${rule}${formerServers ? `, then ${servers.length}` : ''}`,
  );
  const heading = [
    rectangle(panel, { paint: 'well' }),
    label(row.title, bold(title), { anchor: 'start' }),
    !canvas.isNarrow &&
      label(row.rule, formerServers ? `before: ${rule}` : `server = ${rule}`, { anchor: 'start' }),
  ];
  const oldKeys = before.places.map((at, key) =>
    card(boxAt(at, size), `${KEY_LABELS[key]}`, { id: `before ${key}`, isRound: !canvas.isNarrow }),
  );
  if (!formerServers) return [heading, before.shapes, oldKeys];

  const after = drawShelf(canvas, servers, true);
  const moved = getMoves(state).byModulo;
  const [middle] = centre(panel);
  const routes = after.places.map(([x, y], key) => {
    const [fromX, fromY] = before.places[key]!;
    const bend = canvas.pick(
      `${middle} ${fromY} ${middle} ${y}`,
      `${fromX} ${fromY + BEND} ${x} ${y - BEND}`,
    );
    return curve(
      `M${fromX} ${fromY}C${bend} ${x} ${y}`,
      moved.includes(key)
        ? { paint: 'active', isBold: !canvas.isNarrow }
        : { paint: 'soft', isDashed: true },
    );
  });
  const newKeys = after.places.map((at, key) =>
    card(boxAt(at, size), `${KEY_LABELS[key]}`, {
      id: `after ${servers} ${key}`,
      from: `before ${key}`,
      paint: moved.includes(key) ? 'active' : 'plain',
      isRound: !canvas.isNarrow,
    }),
  );
  heading.push(
    label(row.title, `${moved.length} of 16 keys move`, { isBold: true, anchor: 'end' }),
  );
  if (!canvas.isNarrow)
    heading.push(label(row.rule, `now: hash mod ${servers.length}`, { anchor: 'end' }));
  return [heading, before.shapes, after.shapes, routes, oldKeys, newKeys];
}
