import { type Box, beside, boxAt, type Point, type Size } from '#drawing/sketch/boxes.ts';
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
import { drawFix } from './draw-fixes.ts';
import {
  type CartState,
  FIXES,
  findShipment,
  formatItems,
  getCartAtB,
  getUpdates,
  isComplete,
  listInFlight,
  query,
} from './engine.ts';

const BAR_HEIGHT = 20;
const MESSAGE_HEIGHT = 24;
const GEOMETRY = {
  wide: {
    first: 210,
    pitch: 88,
    sentFirst: 140,
    sentPitch: 72,
    rowHeight: 60,
    barTop: 16,
    yA: 148,
    yB: 232,
    chip: 68,
    delayNote: [322, 213] as Point,
  },
  narrow: {
    first: 76,
    pitch: 61,
    sentFirst: 52,
    sentPitch: 42,
    rowHeight: 72,
    barTop: 32,
    yA: 180,
    yB: 258,
    chip: 58,
    delayNote: [52, 280] as Point,
  },
};
const QUERIES = [
  ['added', 'A’s query: ever added', 'monotonic: only grows'],
  ['cart', 'A’s query: in the cart', 'not monotonic: can shrink'],
] as const;

const toX = (canvas: Canvas, entry: number): number =>
  GEOMETRY[canvas.layout].first + entry * GEOMETRY[canvas.layout].pitch;
function locateSent(canvas: Canvas, update: number): Point {
  const { sentFirst, sentPitch, yB } = GEOMETRY[canvas.layout];
  return [sentFirst + update * sentPitch, yB];
}
function locateInFlight(canvas: Canvas, update: number): Point {
  const [x, y] = locateSent(canvas, update);
  return [x + 14, y - 36];
}

/** Draws a bar for the time during which an item is in a query's result. */
function drawBar(
  canvas: Canvas,
  state: CartState,
  name: 'added' | 'cart',
  item: string,
  y: number,
): Drawing {
  const presence = state.log.map((_, i) =>
    query(state, state.log.slice(0, i + 1))[name].includes(item),
  );
  if (!presence.includes(true)) return [];
  const isRetracted = !presence.at(-1);
  const left = toX(canvas, presence.indexOf(true));
  const isFinal = !isRetracted && findShipment(state) !== null && listInFlight(state).length === 0;
  const right = isFinal ? canvas.width - 6 : toX(canvas, presence.lastIndexOf(true) + 1);
  const placeFrom = (x: number): Box => beside([x, y], 'right', [right - x, BAR_HEIGHT]);
  const shapes: Drawing[] = [
    rectangle(placeFrom(left), { paint: 'data', id: `${name} ${item}` }),
    label([left + 7, y], item, { anchor: 'start', paint: 'data', id: `${name} ${item} name` }),
  ];
  if (!isRetracted) return shapes;
  // A replica that waits has given no answer that it would have to retract.
  if (state.config.checkout !== 'eager')
    return [shapes, label([right + 6, y], 'removed', { anchor: 'start' })];
  const shipment = findShipment(state);
  if (shipment?.items.includes(item)) {
    const x = toX(canvas, shipment.at);
    shapes.push(card(placeFrom(x), 'shipped', { paint: 'bad' }));
  }
  return [
    shapes,
    badge([right + 4, y], 'cross'),
    label([right + 16, y], 'retracted', { anchor: 'start', paint: 'bad', isBold: true }),
  ];
}

function drawQueries(canvas: Canvas, state: CartState): Drawing {
  const { width } = canvas;
  const { rowHeight, barTop } = GEOMETRY[canvas.layout];
  const items = [...new Set(getUpdates(state).map(({ item }) => item))];
  return QUERIES.map(([name, title, kind], row) => {
    const top = row * rowHeight;
    return [
      rectangle({ x: 0, y: top, width, height: rowHeight - 4 }, { paint: 'sheet' }),
      label([8, top + canvas.pick(18, 11)], title, { anchor: 'start', isBold: true }),
      label(canvas.pick([8, top + 38], [196, top + 11]), kind, { anchor: 'start', paint: 'soft' }),
      items.map((item, i) => drawBar(canvas, state, name, item, top + barTop + i * 23)),
    ];
  });
}

function drawReplicas(canvas: Canvas, state: CartState): Drawing {
  const { width } = canvas;
  const { yA, yB } = GEOMETRY[canvas.layout];
  const carts = [formatItems(query(state).cart), formatItems(getCartAtB(state))];
  const isSettled = state.sent === getUpdates(state).length && listInFlight(state).length === 0;
  const verdict = carts[0] === carts[1] ? 'done' : 'failed';
  return [yA, yB].map((y, i) => [
    line([canvas.pick(100, 28), y], [width - 2, y], { paint: 'soft' }),
    machine([15, y], canvas.pick('', 'AB'[i]!)),
    !canvas.isNarrow && label([33, y], `Replica ${'AB'[i]}`, { anchor: 'start', isBold: true }),
    card(
      boxAt([width - 51, canvas.pick(y, y + (i ? 18 : -26))], [100, canvas.pick(26, 20)]),
      `cart: ${carts[i]}`,
      { paint: isSettled ? verdict : 'sheet' },
    ),
  ]);
}

function drawMessages(canvas: Canvas, state: CartState): Drawing {
  const { yA, yB, chip } = GEOMETRY[canvas.layout];
  const size: Size = [chip, MESSAGE_HEIGHT];
  const sentSize: Size = [GEOMETRY[canvas.layout].sentPitch - 2, MESSAGE_HEIGHT];
  const updates = getUpdates(state);
  const asked: Point = [toX(canvas, Math.max(2, state.log.indexOf('checkout')) + 0.6), yB - 2];
  return [
    state.log.map((entry, i) => {
      const x = toX(canvas, i);
      if (entry === 'checkout')
        return [
          state.config.checkout === 'coordinate' && arrow([x, yA], asked, { paint: 'accent' }),
          card(boxAt([x, yA], size), 'checkout', { paint: 'accent' }),
        ];
      if (entry === 'confirmation')
        return [
          arrow(asked, [x, yA + 15], { paint: 'accent' }),
          card(boxAt([x, yA], size), 'no more', { paint: 'accent' }),
        ];
      if (entry === 'rejected') {
        const update = updates.findIndex(({ dependency }) => dependency !== undefined);
        return [
          arrow([locateSent(canvas, update)[0], yB - 12], [x, yA + 16], { paint: 'bad' }),
          card(boxAt([x, yA], size), 'rejected', { paint: 'bad' }),
        ];
      }
      const paint = i === state.log.length - 1 ? 'active' : 'plain';
      return [
        arrow([locateSent(canvas, entry)[0], yB - 12], [x, yA + 16], { paint }),
        card(boxAt([x, yA], size), updates[entry]!.text, { paint, id: `update ${entry}` }),
      ];
    }),
    updates
      .slice(0, state.sent)
      .map(({ text }, i) =>
        card(boxAt(locateSent(canvas, i), sentSize), text, { id: `sent ${i}` }),
      ),
    listInFlight(state).map((i) =>
      card(boxAt(locateInFlight(canvas, i), sentSize), updates[i]!.text, {
        isDashed: true,
        isRound: true,
        id: `update ${i}`,
        from: `sent ${i}`,
      }),
    ),
  ];
}

/** Marks the moment of the checkout in both queries' results. */
function drawCheckoutLine(canvas: Canvas, { log }: CartState): Drawing {
  if (!log.includes('checkout')) return [];
  const { rowHeight, barTop, yA } = GEOMETRY[canvas.layout];
  const x = toX(canvas, log.indexOf('checkout'));
  const style = { paint: 'accent', isBold: true } as const;
  // The gap leaves room for the second query's heading on a phone.
  const top = barTop - 12;
  return [line([x, top], [x, rowHeight], style), line([x, rowHeight + top], [x, yA], style)];
}

/** Names the updates that a later one has overtaken. */
function drawDelay(canvas: Canvas, state: CartState): Drawing {
  const arrivals = state.log.filter((entry) => typeof entry === 'number');
  const order = [...arrivals, ...listInFlight(state)];
  const delayed = order.filter((update, place) =>
    order.slice(0, place).some((other) => other > update),
  );
  if (delayed.length === 0) return [];
  const names = delayed.map((update) => getUpdates(state)[update]!.text).join(', ');
  return label(GEOMETRY[canvas.layout].delayNote, `${names}: delayed`, {
    anchor: 'start',
    paint: 'active',
    isBold: true,
  });
}

function drawDependencies(canvas: Canvas, state: CartState): Drawing {
  const updates = getUpdates(state);
  return updates.slice(0, state.sent).map(({ dependency }, update) => {
    if (dependency === undefined) return [];
    const [x, y] = locateSent(canvas, update);
    return label([x, y + 24], `depends on ${updates[dependency]!.text}`);
  });
}

function drawFixes(canvas: Canvas, state: CartState): Drawing {
  if (!isComplete(state)) return [];
  const { checkout } = state.config;
  const fixes = checkout === 'eager' ? FIXES.slice(0, state.fixesShown) : [checkout];
  return fixes.map((fix) => drawFix(canvas, fix));
}

export const drawCart = (canvas: Canvas, state: CartState): Drawing => [
  drawQueries(canvas, state),
  drawCheckoutLine(canvas, state),
  drawReplicas(canvas, state),
  drawDelay(canvas, state),
  drawMessages(canvas, state),
  drawDependencies(canvas, state),
  drawFixes(canvas, state),
];

export const drawButtons = (canvas: Canvas, state: CartState): Drawing =>
  listInFlight(state).map((update) =>
    button(boxAt(locateInFlight(canvas, update), [GEOMETRY[canvas.layout].sentPitch, 36]), {
      type: 'deliver',
      update,
    }),
  );
