import {
  arrow,
  badge,
  box,
  card,
  type Layout,
  label,
  line,
  machine,
  type Position,
  type Shape,
  type Size,
  type Target,
} from '#drawing/sketch/sketch.ts';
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
import { drawFix } from './layout-fixes.ts';

const GEOMETRY = {
  wide: {
    width: 700,
    first: 210,
    pitch: 88,
    sentFirst: 140,
    sentPitch: 72,
    rowHeight: 60,
    barTop: 16,
    yA: 148,
    yB: 232,
    chip: 68,
    delayNote: [322, 213] as Position,
  },
  narrow: {
    width: 350,
    first: 76,
    pitch: 61,
    sentFirst: 52,
    sentPitch: 42,
    rowHeight: 72,
    barTop: 32,
    yA: 180,
    yB: 258,
    chip: 58,
    delayNote: [52, 280] as Position,
  },
};
const QUERIES = [
  ['added', 'A’s query: ever added', 'monotonic: only grows'],
  ['cart', 'A’s query: in the cart', 'not monotonic: can shrink'],
] as const;

const toX = (entry: number, layout: Layout): number =>
  GEOMETRY[layout].first + entry * GEOMETRY[layout].pitch;
function locateSent(update: number, layout: Layout): Position {
  const { sentFirst, sentPitch, yB } = GEOMETRY[layout];
  return [sentFirst + update * sentPitch, yB];
}
function locateInFlight(update: number, layout: Layout): Position {
  const [x, y] = locateSent(update, layout);
  return [x + 14, y - 36];
}

/** Draws a bar for the time during which an item is in a query's result. */
function drawBar(
  state: CartState,
  name: 'added' | 'cart',
  item: string,
  y: number,
  layout: Layout,
): Shape[] {
  const presence = state.log.map((_, i) =>
    query(state, state.log.slice(0, i + 1))[name].includes(item),
  );
  if (!presence.includes(true)) return [];
  const isRetracted = !presence.at(-1);
  const left = toX(presence.indexOf(true), layout);
  const isFinal = !isRetracted && findShipment(state) !== null && listInFlight(state).length === 0;
  const right = isFinal ? GEOMETRY[layout].width - 6 : toX(presence.lastIndexOf(true) + 1, layout);
  const shapes = [
    card([(left + right) / 2, y], [right - left, 20], [], { paint: 'data', id: `${name} ${item}` }),
    label([left + 7, y], item, { anchor: 'start', paint: 'data', id: `${name} ${item} name` }),
  ];
  if (!isRetracted) return shapes;
  // A replica that waits has given no answer that it would have to retract.
  if (state.config.checkout !== 'eager')
    return [...shapes, label([right + 6, y], 'removed', { anchor: 'start' })];
  const shipment = findShipment(state);
  if (shipment?.items.includes(item)) {
    const x = toX(shipment.at, layout);
    shapes.push(card([(x + right) / 2, y], [right - x, 20], ['shipped'], { paint: 'bad' }));
  }
  return [
    ...shapes,
    badge([right + 4, y], 'cross'),
    label([right + 16, y], 'retracted', { anchor: 'start', paint: 'bad', isBold: true }),
  ];
}

function drawQueries(state: CartState, layout: Layout): Shape[] {
  const { width, rowHeight, barTop } = GEOMETRY[layout];
  const items = [...new Set(getUpdates(state).map(({ item }) => item))];
  return QUERIES.flatMap(([name, title, kind], row) => {
    const top = row * rowHeight;
    return [
      box([0, top], [width, rowHeight - 4], { paint: 'sheet' }),
      label([8, top + (layout === 'wide' ? 18 : 11)], title, { anchor: 'start', isBold: true }),
      label(layout === 'wide' ? [8, top + 38] : [196, top + 11], kind, {
        anchor: 'start',
        paint: 'soft',
      }),
      ...items.flatMap((item, i) => drawBar(state, name, item, top + barTop + i * 23, layout)),
    ];
  });
}

function drawReplicas(state: CartState, layout: Layout): Shape[] {
  const { yA, yB, width } = GEOMETRY[layout];
  const carts = [formatItems(query(state).cart), formatItems(getCartAtB(state))];
  const isSettled = state.sent === getUpdates(state).length && listInFlight(state).length === 0;
  const verdict = carts[0] === carts[1] ? 'done' : 'failed';
  const isWide = layout === 'wide';
  return [yA, yB].flatMap((y, i) => [
    line([isWide ? 100 : 28, y], [width - 2, y], { paint: 'soft' }),
    machine([15, y], isWide ? '' : 'AB'[i]!),
    ...(isWide ? [label([33, y], `Replica ${'AB'[i]}`, { anchor: 'start', isBold: true })] : []),
    card(
      [width - 51, isWide ? y : y + (i ? 18 : -26)],
      [100, isWide ? 26 : 20],
      [`cart: ${carts[i]}`],
      { paint: isSettled ? verdict : 'sheet' },
    ),
  ]);
}

function drawMessages(state: CartState, layout: Layout): Shape[] {
  const { yA, yB, chip } = GEOMETRY[layout];
  const size: Size = [chip, 24];
  const sentSize: Size = [GEOMETRY[layout].sentPitch - 2, 24];
  const updates = getUpdates(state);
  const asked: Position = [toX(Math.max(2, state.log.indexOf('checkout')) + 0.6, layout), yB - 2];
  return [
    ...state.log.flatMap((entry, i) => {
      const x = toX(i, layout);
      if (entry === 'checkout')
        return [
          ...(state.config.checkout === 'coordinate'
            ? [arrow([x, yA], asked, { paint: 'accent' })]
            : []),
          card([x, yA], size, ['checkout'], { paint: 'accent' }),
        ];
      if (entry === 'confirmation')
        return [
          arrow(asked, [x, yA + 15], { paint: 'accent' }),
          card([x, yA], size, ['no more'], { paint: 'accent' }),
        ];
      if (entry === 'rejected') {
        const update = updates.findIndex(({ dependency }) => dependency !== undefined);
        return [
          arrow([locateSent(update, layout)[0], yB - 12], [x, yA + 16], { paint: 'bad' }),
          card([x, yA], size, ['rejected'], { paint: 'bad' }),
        ];
      }
      const paint = i === state.log.length - 1 ? 'active' : 'plain';
      return [
        arrow([locateSent(entry, layout)[0], yB - 12], [x, yA + 16], { paint }),
        card([x, yA], size, [updates[entry]!.text], { paint, id: `update ${entry}` }),
      ];
    }),
    ...updates
      .slice(0, state.sent)
      .map(({ text }, i) => card(locateSent(i, layout), sentSize, [text], { id: `sent ${i}` })),
    ...listInFlight(state).map((i) =>
      card(locateInFlight(i, layout), sentSize, [updates[i]!.text], {
        isDashed: true,
        isRound: true,
        id: `update ${i}`,
        from: `sent ${i}`,
      }),
    ),
  ];
}

/** Marks the moment of the checkout in both queries' results. */
function drawCheckoutLine({ log }: CartState, layout: Layout): Shape[] {
  if (!log.includes('checkout')) return [];
  const { rowHeight, barTop, yA } = GEOMETRY[layout];
  const x = toX(log.indexOf('checkout'), layout);
  const style = { paint: 'accent', isBold: true } as const;
  // The gap leaves room for the second query's heading on a phone.
  const top = barTop - 12;
  return [line([x, top], [x, rowHeight], style), line([x, rowHeight + top], [x, yA], style)];
}

/** Names the updates that a later one has overtaken. */
function drawDelay(state: CartState, layout: Layout): Shape[] {
  const arrivals = state.log.filter((entry) => typeof entry === 'number');
  const order = [...arrivals, ...listInFlight(state)];
  const delayed = order.filter((update, place) =>
    order.slice(0, place).some((other) => other > update),
  );
  if (delayed.length === 0) return [];
  const names = delayed.map((update) => getUpdates(state)[update]!.text).join(', ');
  return [
    label(GEOMETRY[layout].delayNote, `${names}: delayed`, {
      anchor: 'start',
      paint: 'active',
      isBold: true,
    }),
  ];
}

function drawDependencies(state: CartState, layout: Layout): Shape[] {
  const updates = getUpdates(state);
  return updates.slice(0, state.sent).flatMap(({ dependency }, update) => {
    if (dependency === undefined) return [];
    const [x, y] = locateSent(update, layout);
    return [label([x, y + 24], `depends on ${updates[dependency]!.text}`)];
  });
}

function drawFixes(state: CartState, layout: Layout): Shape[] {
  if (!isComplete(state)) return [];
  const { checkout } = state.config;
  const fixes = checkout === 'eager' ? FIXES.slice(0, state.fixesShown) : [checkout];
  return fixes.flatMap((fix) => drawFix(fix, layout));
}

export const layOutCart = (state: CartState, layout: Layout): Shape[] => [
  ...drawQueries(state, layout),
  ...drawCheckoutLine(state, layout),
  ...drawReplicas(state, layout),
  ...drawDelay(state, layout),
  ...drawMessages(state, layout),
  ...drawDependencies(state, layout),
  ...drawFixes(state, layout),
];

export const listTargets = (state: CartState, layout: Layout): Target<object>[] =>
  listInFlight(state).map((update) => ({
    at: locateInFlight(update, layout),
    size: [GEOMETRY[layout].sentPitch, 36],
    action: { type: 'deliver', update },
  }));
