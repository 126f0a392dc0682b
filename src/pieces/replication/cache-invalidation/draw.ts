import { scaleLinear } from 'd3-scale';
import type { FrameOf } from '#core/engine.ts';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  cell,
  centre,
  columns,
  enclose,
  inset,
  inside,
  type Point,
  rows,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  group,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { isStale, NEW_PRICE, type System } from './cache.ts';
import { type cacheEngine, isWriterDone } from './engine.ts';

export const HEIGHT = 372;
const ROW_HEIGHT = 21;
/** Lifelines, and the inner edges of the two bars, as fractions of a diagram's width. */
const LANES = { cache: 0.2, reader: 0.53, writer: 0.67, database: 0.85 };
/** Line on which a delayed set waits, beside the reader's. */
const DELAY_LANE = LANES.reader - 0.025;
const PARTIES = { Cache: 0.11, Reader: LANES.reader, Writer: LANES.writer, Database: 0.905 };
const TEXT_HEIGHT = 17;

type Lane = keyof typeof LANES;
type Message = readonly [from: Lane, to: Lane, text: string];
type Content = readonly [paint: Paint, text: string];

/** Sequence diagram of one system. */
interface Diagram {
  readonly name: string;
  readonly bottom: number;
  /** Each state, with the position of the request that caused it. */
  readonly steps: readonly { readonly system: System; readonly y: number }[];
  getX(fraction: number): number;
}

export const getName = ({ hasLeases }: System): string =>
  hasLeases ? 'With leases' : 'Without leases';

function listMessages({
  lastEvent,
  hasLeases,
  token,
  cached,
  selected,
}: System): readonly Message[] {
  const lease = hasLeases ? `, lease ${token}` : '';
  switch (lastEvent) {
    case 'hit':
      return [
        ['reader', 'cache', 'get'],
        ['cache', 'reader', `hit: ${cached}`],
      ];
    case 'miss':
      return [
        ['reader', 'cache', 'get'],
        ['cache', 'reader', `miss${lease}`],
      ];
    case 'select':
      return [
        ['reader', 'database', 'SELECT'],
        ['database', 'reader', `${selected}`],
      ];
    case 'stored':
      return [['reader', 'cache', `set ${selected}${lease}`]];
    case 'refused':
      return [['reader', 'cache', 'set refused']];
    case 'update':
      return [['writer', 'database', 'UPDATE']];
    case 'delete':
      return [['writer', 'cache', 'delete']];
    case 'overwrite':
      return [['writer', 'cache', `set ${NEW_PRICE}`]];
    case null:
      return [];
  }
}

const getPriceContent = (price: number): Content => [
  price === NEW_PRICE ? 'done' : 'data',
  `${price}`,
];

export function getCacheContent(system: System): Content {
  if (isStale(system)) return ['bad', `stale ${system.cached}`];
  if (system.cached !== null) return getPriceContent(system.cached);
  return system.lease === null ? ['soft', 'empty'] : ['blue', `lease ${system.lease}`];
}

function getVerdict(system: System): Content {
  if (isStale(system)) return ['bad', `Stale ${system.cached} until it expires`];
  if (system.readerNext === 'set' && system.selected !== NEW_PRICE)
    return ['well', `set ${system.selected} is on its way`];
  return ['safe', `Readers ${system.cached === null ? 'will load' : 'get'} ${NEW_PRICE}`];
}

/** Draws what the cache or the database holds over time. */
function drawBar(
  { steps, bottom, getX }: Diagram,
  left: number,
  right: number,
  getContent: (system: System) => Content,
): Drawing {
  const changes = steps
    .map(({ system, y }) => ({ y, content: getContent(system) }))
    .filter(({ content }, i, all) => content[1] !== all[i - 1]?.content[1]);
  return changes.map(({ y, content: [paint, text] }, i) => {
    const bar = enclose([getX(left), y], [getX(right), (changes[i + 1]?.y ?? bottom) - 2]);
    return [
      rectangle(bar, paint === 'soft' ? { outline: paint, isDashed: true } : { paint }),
      label(inside(bar, 'top', [bar.width, ROW_HEIGHT - 2]), bold(text), { paint }),
    ];
  });
}

/** Draws a set from the reader's SELECT down to `y`; `null` unless the writer has overtaken it. */
function drawDelay({ steps, getX }: Diagram, y: number, paint: Paint): Drawing {
  const sentY =
    steps.findLast((step) => step.y < y && step.system.lastEvent === 'select')!.y + ROW_HEIGHT;
  if (y - sentY <= ROW_HEIGHT) return null;
  const x = getX(DELAY_LANE);
  return [
    line([getX(LANES.reader), sentY], [x, y], { via: [[x, sentY + 8]], paint, thickness: 3 }),
    label([x - 5, sentY - 4], 'set is delayed', { anchor: 'end', paint }),
  ];
}

function drawStep(diagram: Diagram, index: number): Drawing {
  const { steps, getX, name } = diagram;
  const { system, y: top } = steps[index]!;
  const isCurrent = index === steps.length - 1;
  const isRefused = system.lastEvent === 'refused';
  const isSet = isRefused || system.lastEvent === 'stored';
  return listMessages(system).map(([from, to, text], row) => {
    const y = top + row * ROW_HEIGHT;
    const ownPaint = from === 'writer' ? 'b' : 'a';
    const paint = isStale(system) && (isSet || from === 'cache') ? 'bad' : ownPaint;
    const delay = isSet && drawDelay(diagram, y, paint);
    const start: Point = [getX(delay ? DELAY_LANE : LANES[from]), y];
    const end: Point = [getX(LANES[to]) + (isRefused ? 4 : 0), y];
    const [left, right] =
      from === 'cache' || to === 'cache'
        ? [LANES.cache, LANES.reader]
        : [LANES.writer, LANES.database];
    const gap = enclose([getX(left), y], [getX(right), y]);
    const box = beside(gap, 'top', [gap.width * 0.88, TEXT_HEIGHT], 2);
    const id = `${name} ${index} ${text}`;
    return [
      delay,
      isCurrent &&
        rectangle(beside(start, 'top', [box.width, TEXT_HEIGHT], 2), {
          id: `sender of ${id}`,
          paint: 'clear',
        }),
      group(
        [
          isCurrent && rectangle(box, { paint: 'current', outline: 'clear' }),
          label(centre(box), text, { paint, isBold: true }),
        ],
        { id, from: `sender of ${id}`, enters: row > 0 ? 'second' : 'first' },
      ),
      (isRefused ? line : arrow)(start, end, {
        paint,
        isDashed: row > 0,
        thickness: delay ? 3 : 1.5,
      }),
      isRefused &&
        line(anchor(end, 'top', 8), anchor(end, 'bottom', 8), { paint: 'bad', thickness: 3 }),
    ];
  });
}

function drawDiagram(box: Box, history: readonly System[]): Drawing {
  const row = rows(box, { names: 16, machines: 30, times: 13 * ROW_HEIGHT });
  const [top, bottom] = yRange(row.times);
  let nextY = top;
  const steps = history.map((system, i) => {
    const y = nextY;
    nextY += ROW_HEIGHT * (i === 0 ? 1 : listMessages(system).length);
    return { system, y };
  });
  const getX = scaleLinear(xRange(box));
  const diagram: Diagram = { name: getName(history[0]!), bottom, steps, getX };
  const drawLifeline = (lane: number, paint: Paint): Drawing =>
    line([getX(lane), top], [getX(lane), bottom], { paint });
  const last = steps.at(-1)!;
  const isSetPending = last.system.readerNext === 'set' && last.system.lastEvent !== 'select';
  return [
    Object.entries(PARTIES).map(([party, lane]) => [
      label(cell(getX(lane), row.names), party),
      machine(cell(getX(lane), row.machines), '', { width: 22 }),
    ]),
    drawLifeline(LANES.reader, 'a'),
    drawLifeline(LANES.writer, 'b'),
    drawBar(diagram, 0.02, LANES.cache, getCacheContent),
    drawBar(diagram, LANES.database, 0.98, ({ database }) => getPriceContent(database)),
    steps.map((_, index) => drawStep(diagram, index)),
    isSetPending && drawDelay(diagram, last.y + ROW_HEIGHT / 2, 'a'),
  ];
}

/** Draws the frames since the last restart. A phone has a tab for each system, and draws `chosen`. */
export function drawCaches(
  canvas: Canvas,
  frames: readonly FrameOf<typeof cacheEngine>[],
  chosen: number,
): Drawing {
  const round = frames.slice(
    frames.findLastIndex(({ action }) => !action || action.type === 'restart'),
  );
  const { state } = round.at(-1)!;
  return columns(canvas, state.systems.length, canvas.pick(8, 4)).map((column, index) => {
    const system = state.systems[index]!;
    const name = getName(system);
    const history = round.map((frame) => frame.state.systems[index]!);
    const verdict = isWriterDone(state) ? getVerdict(system) : null;
    if (!canvas.isNarrow) {
      const row = rows(column, { title: 24, diagram: '1fr', verdict: 29 });
      return [
        rectangle(column, { outline: 'clear' }),
        label(inset(row.title, 7, 0), bold(name), { anchor: 'start' }),
        drawDiagram(row.diagram, history),
        verdict && card(inset(row.verdict, 7, 3), bold(verdict[1]), { paint: verdict[0] }),
      ];
    }
    const row = rows(canvas, { tabs: 44, underline: 4, diagram: '1fr' });
    const tab = cell(column, row.tabs);
    const isPressed = index === chosen;
    const [paint, text]: Content = verdict ?? ['plain', isPressed ? '' : 'Press to show'];
    return [
      card(tab, [bold(name), bold(text)], {
        paint,
        outline: paint === 'bad' || paint === 'safe' ? paint : 'soft',
      }),
      state.systems.length > 1 && button(tab, { index }, { name, isPressed }),
      isPressed && [
        rectangle(row.diagram, { outline: 'clear' }),
        rectangle(cell(column, row.underline), { paint: 'ink' }),
        drawDiagram(inset(row.diagram, 0, 3), history),
      ],
    ];
  });
}
