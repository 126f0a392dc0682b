import { range } from 'd3-array';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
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
import { type CutLayout, END, layOutCuts, placeCommit, placeInFlight } from './layout.ts';

const WRITE_BUTTON: Size = [76, 24];
const TAG: Size = [34, 16];
const READ_DOT: Size = [15, 15];
/** Distance that lines and arrows keep from a box. */
const CLEARANCE = 3;
const VERSION_GAP = 2;
/** Distances between the routes of two writes, on their way and where they leave one card. */
const ROUTE_GAP = { onWay: 5, atStart: 20 } as const;
/** Distances of a note's centre from what it names. */
const NOTE_GAP = { near: 10, beside: 30 } as const;
const NAME_HEIGHT = 36;

const getPaint = (writer: number): Paint => (writer === 1 ? 'a' : 'b');

function drawVersion(
  layout: CutLayout,
  shard: number,
  [from, to]: readonly [number, number],
  isNew: boolean,
): Drawing {
  const { versions, writer } = SHARDS[shard]!;
  const { pick, locate, shards, side } = layout;
  const start = locate(from, shards[shard]!);
  const end = anchor(locate(to, shards[shard]!), side.earlier, VERSION_GAP);
  const paint = isNew ? getPaint(writer) : 'data';
  const text = versions[isNew ? 1 : 0];
  const id = isNew ? `write ${shard}` : undefined;
  const bar = enclose(start, end);
  const name = inside(bar, side.earlier, pick([58, bar.height], [bar.width, 20]));
  return [rectangle(bar, { paint }), card(name, text, { paint, id })];
}

const listInFlight = ({ events }: CutState): number[] =>
  [0, 1, 2].filter(
    (shard) => !events.includes(shard) && SHARDS[shard]!.writer <= countCommits(events),
  );

/** Draws the way of a write from its transaction to its shard. */
function drawRoute(layout: CutLayout, state: CutState, shard: number): Drawing {
  const { pick, locate, shards, side } = layout;
  const { writer } = SHARDS[shard]!;
  const time = state.events.indexOf(shard) + 1;
  const commit = placeCommit(layout, state, writer);
  const exit = anchor(anchor(commit, 'bottom'), 'left', shard === 0 ? ROUTE_GAP.atStart : 0);
  const start = pick(exit, centre(commit));
  const distanceFromShards = pick(11, 22) + shard * ROUTE_GAP.onWay;
  const bend = anchor(locate(time, shards[0]!), side.near, distanceFromShards);
  const end = anchor(locate(time, shards[shard]!), side.near, CLEARANCE);
  const style = { paint: getPaint(writer), isBold: true };
  return [curve([start, findCorner(layout, start, bend), bend], style), arrow(bend, end, style)];
}

/** Returns the corner of a path that first crosses the lanes, and then follows them. */
const findCorner = ({ pick }: CutLayout, [x1, y1]: Point, [x2, y2]: Point): Point =>
  pick([x1, y2], [x2, y1]);

function drawCause(first: Box, second: Box): Drawing {
  const gap = enclose(anchor(first, 'top-right'), anchor(second, 'bottom-left'));
  const { note, link } = rows(inset(gap, CLEARANCE, 0), { note: 12, link: 14 });
  return [arrow(anchor(link, 'left'), anchor(link, 'right')), label(centre(note), 'causes')];
}

function drawWrites(layout: CutLayout, state: CutState): Drawing {
  const committed = TRANSACTIONS.slice(0, countCommits(state.events));
  const commits = committed.map((_, i) => placeCommit(layout, state, i + 1));
  return [
    SHARDS.map((_, shard) => state.events.includes(shard) && drawRoute(layout, state, shard)),
    committed.map((text, i) =>
      card(commits[i]!, layout.pick([text], [`T${i + 1}`, i ? 'Bob ships' : 'Alice pays 30']), {
        paint: getPaint(i + 1),
        isBold: true,
        id: `T${i + 1}`,
      }),
    ),
    !layout.isNarrow && commits.length > 1 && drawCause(commits[0]!, commits[1]!),
    listInFlight(state).map((shard) => {
      const { name, writer, versions } = SHARDS[shard]!;
      return card(placeInFlight(layout, state, shard), `${name}: ${versions[1]}`, {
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
function drawDelay(layout: CutLayout, state: CutState): Drawing {
  const { delayed } = state.config;
  const arrivals = state.events.filter((event) => event !== 'commit');
  if (arrivals.length < 2 || arrivals.slice(0, 2).includes(delayed)) return [];
  const write = placeInFlight(layout, state, delayed);
  const { name, writer } = SHARDS[delayed]!;
  const style = { paint: getPaint(writer), isBold: true, id: 'delayed' };
  if (layout.isNarrow)
    return label(anchor(write, 'bottom', NOTE_GAP.near), `${name}: delayed`, style);
  const place = arrivals.includes(delayed)
    ? anchor(layout.locate(state.events.length, write), 'left', NOTE_GAP.near)
    : anchor(write, 'right', NOTE_GAP.beside);
  return label(place, 'delayed', style);
}

/** Places a read between two events, clear of the text of the versions. */
const getReadTime = ({ time }: Read): number => time + 0.75;

const getReadNumber = ({ reads, readCount }: CutState, read: Read): number =>
  readCount - reads.length + reads.indexOf(read) + 1;

const locateTag = ({ locate, tags }: CutLayout, read: Read): Point =>
  centre(locate(getReadTime(read), tags));

/** Marks when a read was asked. The tag is also the read's handle. */
function drawTag(layout: CutLayout, state: CutState, read: Read): Shape {
  const text = `${getReadNumber(state, read)} ${layout.pick('↔', '↕')}`;
  return card(boxAt(locateTag(layout, read), TAG), text, { paint: 'active', isBold: true });
}

/** Draws a read as a line from its tag through the versions that it returns. */
function drawRead(layout: CutLayout, state: CutState, read: Read): Drawing {
  const { pick, locate, shards, side } = layout;
  const { isNew, faults } = evaluateRead(state, read);
  const paint = faults.length > 0 ? 'bad' : 'good';
  // The line bends back in time at each shard whose newest version it skips.
  const skipped = isNew.map((isVisible, shard) =>
    isVisible ? -1 : state.events.slice(0, read.time).indexOf(shard),
  );
  const crossings = skipped.map((arrival, shard) => {
    const earlier = arrival < 0 ? Math.max(...skipped) : arrival;
    const time = isNew[shard] || earlier < 0 ? read.time : earlier;
    return locate(getReadTime({ ...read, time }), shards[shard]!);
  });
  const tag = locateTag(layout, read);
  const points = crossings.flatMap((box) => [
    anchor(box, side.near, CLEARANCE),
    anchor(box, side.far, CLEARANCE),
  ]);
  const entry = anchor(points[0]!, side.near, CLEARANCE);
  const path = pick(
    [...points, findCorner(layout, points.at(-1)!, tag), tag],
    [tag, findCorner(layout, tag, entry), entry, ...points],
  );
  return [
    curve(path, { paint, isBold: true }),
    crossings.map((crossing, shard) =>
      card(boxAt(crossing, READ_DOT), `${getReadNumber(state, read)}`, {
        paint: faults.length > 0 ? 'failed' : 'done',
        isRound: true,
        id: `read ${shard}`,
      }),
    ),
  ];
}

/** Draws a card with a read's result. A phone has room only for that of the last read. */
function drawResult(layout: CutLayout, state: CutState, read: Read, slot: number): Drawing {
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
  if (layout.isNarrow) return isLast && card(layout.results[0]!, lines, style);
  return card(layout.results[slot]!, lines, style);
}

function drawParty(layout: CutLayout, lane: Box, name: string, role: string): Drawing {
  const { pick, turnBox, isNarrow } = layout;
  const { head, text } = columns(cell(layout, lane), { head: 30, text: '1fr' }, CLEARANCE);
  const size: Size = [0, NAME_HEIGHT];
  const block = pick(
    inside(text, 'left', size),
    inside(inset(turnBox(lane), CLEARANCE), 'top', size),
  );
  const row = rows(block, { name: '1fr', role: '1fr' });
  const style = { anchor: pick('start', 'middle') } as const;
  return [
    !isNarrow && machine(head, ''),
    label(row.name, name, { ...style, isBold: true }),
    label(row.role, role, { ...style, paint: 'soft' }),
  ];
}

export function drawCuts(canvas: Canvas, state: CutState): Drawing {
  const layout = layOutCuts(canvas);
  const end = centre(layout.locate(END, layout.primary));
  return [
    drawParty(layout, layout.primary, 'Primary', 'far away'),
    canvas.pick(
      [
        label(end, 'time →', { anchor: 'end', paint: 'soft' }),
        drawParty(layout, layout.reader, 'Reader', 'reads all'),
      ],
      label(anchor(end, 'top', NOTE_GAP.near), 'time ↓', { paint: 'soft' }),
    ),
    SHARDS.map(({ name, item }, shard) => {
      const arrival = state.events.indexOf(shard) + 1;
      return [
        drawParty(layout, layout.shards[shard]!, item, `shard ${name}`),
        drawVersion(layout, shard, [0, arrival || END], false),
        arrival > 0 && drawVersion(layout, shard, [arrival, END], true),
      ];
    }),
    drawWrites(layout, state),
    drawDelay(layout, state),
    state.reads.map((read, slot) => drawResult(layout, state, read, slot)),
    state.reads
      .slice(-1)
      .map((read) => [drawRead(layout, state, read), drawTag(layout, state, read)]),
  ];
}

export const drawButtons = (canvas: Canvas, state: CutState): Drawing =>
  listInFlight(state).map((shard) =>
    button(boxAt(placeInFlight(layOutCuts(canvas), state, shard), WRITE_BUTTON), {
      type: 'deliver',
      shard,
    }),
  );

export const drawSliders = (canvas: Canvas, state: CutState): Drawing =>
  state.reads.slice(-1).map((read) => {
    const { locate, handles } = layOutCuts(canvas);
    const locateAt = (time: number): Box => locate(getReadTime({ ...read, time }), handles);
    const size: Size = canvas.pick([34, handles.height], [handles.height, 26]);
    return slider(boxAt(locateAt(read.time), size), {
      name: 'Time of the last read',
      value: read.time,
      stops: range(state.events.length + 1).map((time) => ({
        value: time,
        at: locateAt(time),
        action: { type: 'move', time },
      })),
    });
  });
