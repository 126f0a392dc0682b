import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  inset,
  inside,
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
import { type CartLayout, layOutCart } from './layout.ts';

const BAR_HEIGHT = 20;
const BAR_GAP = 3;
const PADDING = 6;
const ARROW_GAP = 4;
const CROSS_RADIUS = 12;
const NOTE_GAP = 12;
/** Time that A's question takes to reach B, in entries of A's log. */
const QUESTION_TIME = 0.6;
const QUERIES = [
  ['added', 'A’s query: ever added', 'monotonic: only grows'],
  ['cart', 'A’s query: in the cart', 'not monotonic: can shrink'],
] as const;

/** Draws a bar for the time during which an item is in a query's result. */
function drawBar(
  { toX }: CartLayout,
  state: CartState,
  name: 'added' | 'cart',
  item: string,
  row: Box,
): Drawing {
  const presence = state.log.map((_, i) =>
    query(state, state.log.slice(0, i + 1))[name].includes(item),
  );
  if (!presence.includes(true)) return [];
  const isRetracted = !presence.at(-1);
  const isFinal = !isRetracted && findShipment(state) !== null && listInFlight(state).length === 0;
  const end = isFinal
    ? anchor(row, 'right', -PADDING)
    : cell(toX(presence.lastIndexOf(true) + 1), row);
  const placeFrom = (entry: number): Box => enclose(cell(toX(entry), row), end);
  const bar = placeFrom(presence.indexOf(true));
  const shapes = [
    rectangle(bar, { paint: 'data', id: `${name} ${item}` }),
    label(anchor(bar, 'left', -PADDING), item, {
      anchor: 'start',
      paint: 'data',
      id: `${name} ${item} name`,
    }),
  ];
  if (!isRetracted) return shapes;
  // A replica that waits has given no answer that it would have to retract.
  if (state.config.checkout !== 'eager')
    return [shapes, label(anchor(bar, 'right', PADDING), 'removed', { anchor: 'start' })];
  const shipment = findShipment(state);
  const cross = anchor(bar, 'right', BAR_GAP);
  return [
    shapes,
    shipment?.items.includes(item) && card(placeFrom(shipment.at), 'shipped', { paint: 'bad' }),
    badge(cross, 'cross'),
    label(anchor(cross, 'right', CROSS_RADIUS), 'retracted', {
      anchor: 'start',
      paint: 'bad',
      isBold: true,
    }),
  ];
}

function drawQueries(layout: CartLayout, state: CartState): Drawing {
  const items = [...new Set(getUpdates(state).map(({ item }) => item))];
  const heights = items.map(() => BAR_HEIGHT);
  return QUERIES.map(([name, title, kind], index) => {
    const boxes = layout.queries[index]!;
    return [
      rectangle(boxes.panel, { paint: 'sheet' }),
      label(anchor(boxes.title, 'left'), title, { anchor: 'start', isBold: true }),
      label(anchor(boxes.kind, 'left'), kind, { anchor: 'start', paint: 'soft' }),
      rows(boxes.bars, heights, BAR_GAP).map((row, i) =>
        drawBar(layout, state, name, items[i]!, row),
      ),
    ];
  });
}

function drawReplicas(
  { pick, isNarrow }: Canvas,
  { laneA, laneB }: CartLayout,
  state: CartState,
): Drawing {
  const carts = [formatItems(query(state).cart), formatItems(getCartAtB(state))];
  const isSettled = state.sent === getUpdates(state).length && listInFlight(state).length === 0;
  const verdict = carts[0] === carts[1] ? 'done' : 'failed';
  const cartSize: Size = [100, pick(26, 20)];
  return [laneA, laneB].map((lane, i) => {
    const { head, name, time } = columns(inset(lane, 1, 0), {
      head: 28,
      gap: pick(4, 0),
      name: pick(67, 0),
      time: '1fr',
    });
    const onLane = inside(time, 'right', cartSize);
    const offLane =
      lane === laneA
        ? beside(onLane, 'top', cartSize, PADDING)
        : beside(onLane, 'bottom', cartSize);
    return [
      line(anchor(time, 'left'), anchor(time, 'right'), { paint: 'soft' }),
      machine(head, pick('', 'AB'[i]!)),
      !isNarrow &&
        label(anchor(name, 'left'), `Replica ${'AB'[i]}`, { anchor: 'start', isBold: true }),
      card(pick(onLane, offLane), `cart: ${carts[i]}`, { paint: isSettled ? verdict : 'sheet' }),
    ];
  });
}

function drawMessages(layout: CartLayout, state: CartState): Drawing {
  const { laneB, toX, placeReceived, placeSent, placeInFlight } = layout;
  const updates = getUpdates(state);
  const askedAt = Math.max(2, state.log.indexOf('checkout')) + QUESTION_TIME;
  const asked = centre(cell(toX(askedAt), laneB));
  return [
    state.log.map((entry, i) => {
      const box = placeReceived(i);
      const arrival = anchor(box, 'bottom', ARROW_GAP);
      if (entry === 'checkout')
        return [
          state.config.checkout === 'coordinate' && arrow(centre(box), asked, { paint: 'accent' }),
          card(box, 'checkout', { paint: 'accent' }),
        ];
      if (entry === 'confirmation')
        return [
          arrow(asked, arrival, { paint: 'accent' }),
          card(box, 'no more', { paint: 'accent' }),
        ];
      if (entry === 'rejected') {
        const update = updates.findIndex(({ dependency }) => dependency !== undefined);
        return [
          arrow(anchor(placeSent(update), 'top'), arrival, { paint: 'bad' }),
          card(box, 'rejected', { paint: 'bad' }),
        ];
      }
      const paint = i === state.log.length - 1 ? 'active' : 'plain';
      return [
        arrow(anchor(placeSent(entry), 'top'), arrival, { paint }),
        card(box, updates[entry]!.text, { paint, id: `update ${entry}` }),
      ];
    }),
    updates
      .slice(0, state.sent)
      .map(({ text }, i) => card(placeSent(i), text, { id: `sent ${i}` })),
    listInFlight(state).map((i) =>
      card(placeInFlight(i), updates[i]!.text, {
        isDashed: true,
        isRound: true,
        id: `update ${i}`,
        from: `sent ${i}`,
      }),
    ),
  ];
}

/** Marks the moment of the checkout in both queries' results. */
function drawCheckoutLine({ queries, laneA, toX }: CartLayout, { log }: CartState): Drawing {
  if (!log.includes('checkout')) return [];
  const x = toX(log.indexOf('checkout'));
  const style = { paint: 'accent', isBold: true } as const;
  // The gap leaves room for the second query's heading on a phone.
  return queries.map(({ bars }, i) => {
    const next = queries[i + 1];
    const end = next ? anchor(cell(x, next.panel), 'top') : centre(cell(x, laneA));
    return line(anchor(cell(x, bars), 'top', BAR_GAP), end, style);
  });
}

/** Names the updates that a later one has overtaken. */
function drawDelay({ delayNote }: CartLayout, state: CartState): Drawing {
  const arrivals = state.log.filter((entry) => typeof entry === 'number');
  const order = [...arrivals, ...listInFlight(state)];
  const delayed = order.filter((update, place) =>
    order.slice(0, place).some((other) => other > update),
  );
  if (delayed.length === 0) return [];
  const names = delayed.map((update) => getUpdates(state)[update]!.text).join(', ');
  return label(delayNote, `${names}: delayed`, {
    anchor: 'start',
    paint: 'active',
    isBold: true,
  });
}

function drawDependencies({ placeSent }: CartLayout, state: CartState): Drawing {
  const updates = getUpdates(state);
  return updates.slice(0, state.sent).map(({ dependency }, update) => {
    if (dependency === undefined) return [];
    return label(
      anchor(placeSent(update), 'bottom', NOTE_GAP),
      `depends on ${updates[dependency]!.text}`,
    );
  });
}

function drawFixes(canvas: Canvas, state: CartState): Drawing {
  if (!isComplete(state)) return [];
  const { checkout } = state.config;
  const fixes = checkout === 'eager' ? FIXES.slice(0, state.fixesShown) : [checkout];
  return fixes.map((fix) => drawFix(canvas, fix));
}

export function drawCart(canvas: Canvas, state: CartState): Drawing {
  const layout = layOutCart(canvas);
  return [
    drawQueries(layout, state),
    drawCheckoutLine(layout, state),
    drawReplicas(canvas, layout, state),
    drawDelay(layout, state),
    drawMessages(layout, state),
    drawDependencies(layout, state),
    drawFixes(canvas, state),
  ];
}

export function drawButtons(canvas: Canvas, state: CartState): Drawing {
  const { placeInFlight } = layOutCart(canvas);
  const size: Size = [canvas.pick(72, 42), 36];
  return listInFlight(state).map((update) =>
    button(boxAt(placeInFlight(update), size), { type: 'deliver', update }),
  );
}
