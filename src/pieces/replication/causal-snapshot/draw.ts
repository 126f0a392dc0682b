import { range } from 'd3-array';
import type { Paint } from '#drawing/paints.ts';
import {
  beside,
  boxAt,
  columns,
  inset,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  curve,
  type Drawing,
  label,
  machine,
  rectangle,
  type Shape,
  slider,
} from '#drawing/sketch/shapes.ts';
import {
  type CutState,
  countCommits,
  evaluateRead,
  nameMoment,
  type Read,
  SHARDS,
  TRANSACTIONS,
} from './engine.ts';

const WRITE: Size = [76, 22];
const WRITE_BUTTON: Size = [76, 24];
const TAG: Size = [34, 16];
const READ_DOT: Size = [15, 15];
const PITCH = { wide: 98, narrow: 46 };
const END = 6;
const getPaint = (writer: number): Paint => (writer === 1 ? 'a' : 'b');

/** Positions a time on a shard's lane. Lane −1 is the primary. Time runs down on a phone. */
const locate = (canvas: Canvas, time: number, lane: number): Point =>
  canvas.pick(
    [110 + time * PITCH.wide, lane < 0 ? 22 : 112 + lane * 62],
    [lane < 0 ? 44 : 154 + lane * 80, 44 + time * PITCH.narrow],
  );

const getCommitTime = ({ events }: CutState, writer: number): number =>
  writer === 1 ? 1 : events.lastIndexOf('commit') + 1;

function drawVersion(
  canvas: Canvas,
  shard: number,
  [from, to]: readonly [number, number],
  isNew: boolean,
): Drawing {
  const { versions, writer } = SHARDS[shard]!;
  const start = locate(canvas, from, shard);
  const length = (to - from) * PITCH[canvas.layout] - 2;
  const paint = isNew ? getPaint(writer) : 'data';
  const text = versions[isNew ? 1 : 0];
  const id = isNew ? `write ${shard}` : undefined;
  const side = canvas.pick('right', 'bottom');
  const bar = beside(start, side, canvas.pick([length, 34], [60, length]));
  const name = beside(start, side, canvas.pick([58, bar.height], [bar.width, 20]));
  return [rectangle(bar, { paint }), card(name, text, { paint, id })];
}

function locateInFlight(canvas: Canvas, state: CutState, shard: number): Point {
  const [x, y] = locate(canvas, getCommitTime(state, SHARDS[shard]!.writer), -1);
  return canvas.pick([x + [-76, 4, 40][shard]!, 60], [44, y + [-4, 20, 42][shard]! + 8]);
}

const listInFlight = ({ events }: CutState): number[] =>
  [0, 1, 2].filter(
    (shard) => !events.includes(shard) && SHARDS[shard]!.writer <= countCommits(events),
  );

function locateCommit(canvas: Canvas, state: CutState, writer: number): Point {
  const [x, y] = locate(canvas, getCommitTime(state, writer), -1);
  return canvas.pick([x + (writer === 1 ? -40 : 50), y], [x, y + (writer === 1 ? -28 : 16)]);
}

function drawWrites(canvas: Canvas, state: CutState): Drawing {
  const committed = TRANSACTIONS.slice(0, countCommits(state.events));
  const [secondX] = locateCommit(canvas, state, 2);
  return [
    SHARDS.map(({ writer }, shard) => {
      if (!state.events.includes(shard)) return [];
      const [x, y] = locate(canvas, state.events.indexOf(shard) + 1, shard);
      const start = locateCommit(canvas, state, writer);
      const style = { paint: getPaint(writer), isBold: true };
      const bend = canvas.pick(84 - shard * 5, 102 - shard * 5);
      return canvas.pick(
        [
          curve(`M${start[0] + (shard === 0 ? -20 : 0)} 36V${bend}H${x}`, style),
          arrow([x, bend], [x, y - 20], style),
        ],
        [curve(`M${start}H${bend}V${y}`, style), arrow([bend, y], [x - 33, y], style)],
      );
    }),
    committed.map((text, i) =>
      card(
        boxAt(locateCommit(canvas, state, i + 1), canvas.pick([i ? 104 : 148, 30], [84, 38])),
        canvas.pick([text], [`T${i + 1}`, i ? 'Bob ships' : 'Alice pays 30']),
        { paint: getPaint(i + 1), isBold: true, id: `T${i + 1}` },
      ),
    ),
    !canvas.isNarrow &&
      committed.length > 1 && [
        arrow([244, 26], [secondX - 56, 26]),
        label([(190 + secondX) / 2, 13], 'causes'),
      ],
    listInFlight(state).map((shard) => {
      const { name, writer, versions } = SHARDS[shard]!;
      return card(boxAt(locateInFlight(canvas, state, shard), WRITE), `${name}: ${versions[1]}`, {
        paint: getPaint(writer),
        isRound: true,
        isDashed: true,
        id: `write ${shard}`,
        from: `T${writer}`,
      });
    }),
  ];
}

/** Marks the scenario's slow write, once both other writes have arrived before it. */
function drawDelay(canvas: Canvas, state: CutState): Drawing {
  const { delayed } = state.config;
  const arrivals = state.events.filter((event) => event !== 'commit');
  if (arrivals.length < 2 || arrivals.slice(0, 2).includes(delayed)) return [];
  const [x, y] = locateInFlight(canvas, state, delayed);
  const { name, writer } = SHARDS[delayed]!;
  const style = { paint: getPaint(writer), isBold: true, id: 'delayed' };
  if (canvas.isNarrow) return label([x, y + 21], `${name}: delayed`, style);
  const [arrivalX] = locate(canvas, state.events.length, delayed);
  return label(arrivals.includes(delayed) ? [arrivalX - 10, y + 2] : [x + 68, y], 'delayed', style);
}

/** Places a read between two events, clear of the text of the versions. */
const getReadTime = ({ time }: Read): number => time + 0.75;

const getReadNumber = ({ reads, readCount }: CutState, read: Read): number =>
  readCount - reads.length + reads.indexOf(read) + 1;

function locateTag(canvas: Canvas, read: Read): Point {
  const [x, y] = locate(canvas, getReadTime(read), 0);
  return canvas.pick([x, 266], [105, y]);
}

/** Marks when a read was asked. The tag is also the read's handle. */
function drawTag(canvas: Canvas, state: CutState, read: Read): Shape {
  const text = `${getReadNumber(state, read)} ${canvas.pick('↔', '↕')}`;
  return card(boxAt(locateTag(canvas, read), TAG), text, { paint: 'active', isBold: true });
}

/** Draws a read as a line from its tag through the versions that it returns. */
function drawRead(canvas: Canvas, state: CutState, read: Read): Drawing {
  const { isNew, faults } = evaluateRead(state, read);
  const paint = faults.length > 0 ? 'bad' : 'good';
  // The line bends back in time at each shard whose newest version it skips.
  const skipped = isNew.map((isVisible, shard) =>
    isVisible ? -1 : state.events.slice(0, read.time).indexOf(shard),
  );
  const points = skipped.map((arrival, shard) => {
    const earlier = arrival < 0 ? Math.max(...skipped) : arrival;
    const time = isNew[shard] || earlier < 0 ? read.time : earlier;
    return locate(canvas, getReadTime({ ...read, time }), shard);
  });
  const [tagX, tagY] = locateTag(canvas, read);
  const path = canvas.pick(
    `M${points.map(([x, y]) => `${x} ${y - 20}v40`).join('L')}V${tagY}H${tagX}`,
    `M${tagX} ${tagY}H118V${points[0]![1]}L${points.map(([x, y]) => `${x - 33} ${y}h66`).join('L')}`,
  );
  return [
    curve(path, { paint, isBold: true }),
    points.map((point, shard) =>
      card(boxAt(point, READ_DOT), `${getReadNumber(state, read)}`, {
        paint: faults.length > 0 ? 'failed' : 'done',
        isRound: true,
        id: `read ${shard}`,
      }),
    ),
  ];
}

/** Draws a card with a read's result. A phone has room only for that of the last read. */
function drawResult(canvas: Canvas, state: CutState, read: Read, slot: number): Drawing {
  const { isNew, faults, sum, order } = evaluateRead(state, read);
  const isLast = read === state.reads.at(-1);
  const contents = isNew[0] ? `all of T1${isNew[2] ? ' and T2' : ''}` : 'no write of T1 or T2';
  const lines = [
    `${getReadNumber(state, read)}. ${read.mode === 'latest' ? 'Latest' : 'Snapshot'}, ${nameMoment(state, read.time)}`,
    sum,
    `order: ${order}`,
    ...(faults.length > 0 ? faults : ['Consistent:', contents]),
  ];
  const paint: Paint = faults.length > 0 ? 'bad' : 'good';
  const style = { paint, isBold: isLast, id: `result ${slot}` };
  const { results } = rows(inset(canvas, 3), { lanes: '1fr', results: 96 });
  if (canvas.isNarrow) return isLast && card(results, lines, style);
  const [, ...slots] = columns(results, [100, '1fr', '1fr', '1fr'], 8);
  return card(slots[slot]!, lines, style);
}

function drawParty(canvas: Canvas, [x, y]: Point, name: string, role: string): Drawing {
  return canvas.pick(
    [
      machine([15, y], ''),
      label([34, y - 9], name, { anchor: 'start', isBold: true }),
      label([34, y + 9], role, { anchor: 'start', paint: 'soft' }),
    ],
    [label([x, 12], name, { isBold: true }), label([x, 29], role, { paint: 'soft' })],
  );
}

export function drawCuts(canvas: Canvas, state: CutState): Drawing {
  return [
    drawParty(canvas, locate(canvas, 0, -1), 'Primary', 'far away'),
    canvas.pick(
      [
        label([canvas.width - 2, 22], 'time →', { anchor: 'end', paint: 'soft' }),
        drawParty(canvas, [0, 334], 'Reader', 'reads all'),
      ],
      [label([44, 312], 'time ↓', { paint: 'soft' })],
    ),
    SHARDS.map(({ name, item }, shard) => {
      const arrival = state.events.indexOf(shard) + 1;
      return [
        drawParty(canvas, locate(canvas, 0, shard), item, `shard ${name}`),
        drawVersion(canvas, shard, [0, arrival || END], false),
        arrival > 0 && drawVersion(canvas, shard, [arrival, END], true),
      ];
    }),
    drawWrites(canvas, state),
    drawDelay(canvas, state),
    state.reads.map((read, slot) => drawResult(canvas, state, read, slot)),
    state.reads
      .slice(-1)
      .map((read) => [drawRead(canvas, state, read), drawTag(canvas, state, read)]),
  ];
}

export const drawButtons = (canvas: Canvas, state: CutState): Drawing =>
  listInFlight(state).map((shard) =>
    button(boxAt(locateInFlight(canvas, state, shard), WRITE_BUTTON), { type: 'deliver', shard }),
  );

export const drawSliders = (canvas: Canvas, state: CutState): Drawing =>
  state.reads.slice(-1).map((read) => {
    const locateAt = (time: number): Point =>
      locate(canvas, getReadTime({ ...read, time }), canvas.pick(1.2, 0.8));
    return slider(boxAt(locateAt(read.time), canvas.pick([34, 186], [260, 26])), {
      name: 'Time of the last read',
      value: read.time,
      stops: range(state.events.length + 1).map((time) => ({
        value: time,
        at: locateAt(time),
        action: { type: 'move', time },
      })),
    });
  });
