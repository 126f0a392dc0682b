import { range } from 'd3-array';
import {
  anchor,
  type Box,
  between,
  boxAt,
  columns,
  inset,
  inside,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, button, card, type Drawing, label, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  type Change,
  CITIES,
  countRows,
  type FlowState,
  formatWeight,
  QUERY,
  SHOWS,
  STAGE,
} from './engine.ts';

const STATION_XS = [170, 270, 368, 466, 555, 655];
const PIPELINE: Box = { x: 110, y: 190, width: 488, height: 98 };
const ROW_BUTTON: Size = [100, 25];
const ROW: Size = [100, 23];
const locateBooking = (canvas: Canvas, i: number): Point =>
  canvas.pick([52, 72 + i * 25], [52 + Math.floor(i / 5) * 104, 78 + (i % 5) * 25]);
const locateShow = (canvas: Canvas, i: number): Point =>
  canvas.pick([270, 72 + i * 25], [298, 78 + i * 25]);

/** Positions one of the pipeline's six stations in a city's lane: change, join, change, count, change, view. */
const locate = (canvas: Canvas, station: number, lane: number): Point =>
  canvas.pick([STATION_XS[station]!, 212 + lane * 54], [90 + lane * 150, 212 + station * 37]);

function drawTables(canvas: Canvas, { bookings, changes }: FlowState): Drawing {
  const change = changes.at(-1);
  const heading = ([x, y]: Point, text: string) =>
    label([x - 50, y - 23], text, { anchor: 'start', isBold: true });
  return [
    heading(locateBooking(canvas, 0), 'bookings'),
    heading(locateShow(canvas, 0), 'shows'),
    bookings.map(({ show, isDeleted }, i) => {
      const paint = isDeleted ? 'soft' : 'data';
      return card(boxAt(locateBooking(canvas, i), ROW), `#${i + 1} ${SHOWS[show]!.title}`, {
        paint: change?.booking === i ? 'active' : paint,
        isStruck: isDeleted,
        isDashed: isDeleted,
        id: `booking ${i}`,
      });
    }),
    SHOWS.map(({ title, city }, i) =>
      card(boxAt(locateShow(canvas, i), ROW), `${title}, ${city}`, {
        paint: change?.show === i && change.stage >= STAGE.joined ? 'active' : 'data',
      }),
    ),
  ];
}

function drawChange(canvas: Canvas, change: Change, lane: number): Drawing {
  const { booking, show, weight, stage } = change;
  const { title, city } = SHOWS[show]!;
  const getId = (step: number) => `change ${booking} ${weight} ${step}`;
  return [`#${booking + 1} ${title}`, `#${booking + 1} ${city}`, city]
    .slice(0, stage + 1)
    .map((text, step) =>
      card(
        boxAt(locate(canvas, 2 * step, lane), [step === STAGE.counted ? 84 : 114, 26]),
        `${formatWeight(change)} × ${text}`,
        {
          paint: weight > 0 ? 'done' : 'failed',
          isBold: true,
          id: getId(step),
          from: step ? getId(step - 1) : `booking ${booking}`,
        },
      ),
    );
}

function drawPipeline(canvas: Canvas, { changes, view }: FlowState): Drawing {
  const drawOperator = (station: number, lines: string[]) =>
    card(
      boxAt(locate(canvas, station, 0.5), canvas.pick([70, 112], [290, 28])),
      canvas.pick(lines, [lines.join(' ')]),
      { paint: 'dark', isBold: true },
    );
  const table = boxAt(locateShow(canvas, SHOWS.length - 1), ROW);
  const lastShow = anchor(anchor(table, 'bottom', 4), 'right', canvas.pick(0, 8));
  const join = anchor(lastShow, 'bottom', canvas.pick(44, 91));
  const lookup = [
    arrow(join, lastShow, { paint: 'active', isBold: true }),
    !canvas.isNarrow &&
      label(anchor(between(join, lastShow), 'right', 10), 'looks up one show', { anchor: 'start' }),
  ];
  return [
    !canvas.isNarrow && rectangle(PIPELINE, { paint: 'well' }),
    CITIES.map((city, lane) => {
      const change = changes.findLast(({ show }) => SHOWS[show]!.city === city);
      const [x, y] = locate(canvas, 5, lane);
      const count =
        change?.stage === STAGE.applied
          ? `${view[city] - change.weight} → ${view[city]}`
          : `${view[city]}`;
      return [
        arrow(locate(canvas, 0, lane), canvas.pick([x - 46, y], [x, y - 17]), { paint: 'soft' }),
        change && drawChange(canvas, change, lane),
        card(
          boxAt([x, y], canvas.pick([86, 48], [140, 28])),
          canvas.pick([city, count], [`View: ${city} ${count}`]),
          { isBold: true },
        ),
      ];
    }),
    drawOperator(1, ['Join', 'on title']),
    drawOperator(3, ['Count', 'per city']),
    !canvas.isNarrow &&
      label(anchor(locate(canvas, 5, 0), 'top', 38), 'The view', { isBold: true }),
    (changes.at(-1)?.stage ?? 0) >= STAGE.joined && lookup,
  ];
}

function drawCosts(canvas: Canvas, state: FlowState): Drawing {
  if (state.changes[0]?.stage !== STAGE.applied) return [];
  const { pick } = canvas;
  const panel = inside(inset(canvas, 0, 2), 'bottom', [canvas.width, pick(62, 46)]);
  const lines = rows(inset(panel, 8, 3), 2);
  const costs = [
    ['Incremental update', state.changes.at(-1)!.stage ? 2 : 1],
    ['Run the query again', countRows(state)],
  ] as const;
  return [
    rectangle(panel, { paint: 'sheet' }),
    costs.map(([name, count], i) => {
      const { title, bar } = columns(lines[i]!, { title: pick(153, 124), bar: '1fr' });
      const bricks = columns(
        inset(bar, 0, 3.5),
        range(count).map(() => pick(29, 7)),
        3,
      );
      return [
        label(title, name, { anchor: 'start' }),
        bricks.map((brick) => rectangle(brick, { paint: 'active' })),
        label(bar, bold(`rows read: ${count}`), { anchor: 'end' }),
      ];
    }),
  ];
}

export function drawFlow(canvas: Canvas, state: FlowState): Drawing {
  const { query } = rows(canvas, { query: canvas.pick(34, 42) });
  return [
    card(query, canvas.pick(QUERY.join(' '), QUERY), { paint: 'sheet', isMono: true }),
    drawTables(canvas, state),
    drawPipeline(canvas, state),
    drawCosts(canvas, state),
  ];
}

export const drawButtons = (canvas: Canvas, { bookings }: FlowState): Drawing => [
  ...bookings.map((_, booking) =>
    button(boxAt(locateBooking(canvas, booking), ROW_BUTTON), { type: 'cancel', booking }),
  ),
  ...SHOWS.map((_, show) =>
    button(boxAt(locateShow(canvas, show), ROW_BUTTON), { type: 'book', show }),
  ),
];
