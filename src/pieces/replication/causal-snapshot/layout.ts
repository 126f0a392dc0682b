import {
  arrow,
  box,
  card,
  curve,
  type Handle,
  type Layout,
  label,
  machine,
  type Paint,
  type Position,
  type Shape,
  type Target,
} from '#drawing/sketch/sketch.ts';
import {
  type CutState,
  countCommits,
  evaluateRead,
  nameMoment,
  type Read,
  SHARDS,
  TRANSACTIONS,
} from './engine.ts';

const PITCH = { wide: 98, narrow: 46 };
const END = 6;
const getPaint = (writer: number): Paint => (writer === 1 ? 'a' : 'b');

/** Positions a time on a shard's lane. Lane −1 is the primary. Time runs down on a phone. */
const locate = (time: number, lane: number, layout: Layout): Position =>
  layout === 'wide'
    ? [110 + time * PITCH.wide, lane < 0 ? 22 : 112 + lane * 62]
    : [lane < 0 ? 44 : 154 + lane * 80, 44 + time * PITCH.narrow];

const getCommitTime = ({ events }: CutState, writer: number): number =>
  writer === 1 ? 1 : events.lastIndexOf('commit') + 1;

function drawVersion(
  shard: number,
  [from, to]: readonly [number, number],
  isNew: boolean,
  layout: Layout,
): Shape[] {
  const { versions, writer } = SHARDS[shard]!;
  const [x, y] = locate(from, shard, layout);
  const length = (to - from) * PITCH[layout] - 2;
  const paint = isNew ? getPaint(writer) : 'data';
  const text = versions[isNew ? 1 : 0];
  const id = isNew ? `write ${shard}` : undefined;
  return layout === 'wide'
    ? [
        box([x, y - 17], [length, 34], { paint }),
        card([x + 29, y], [58, 34], [text], { paint, id }),
      ]
    : [
        box([x - 30, y], [60, length], { paint }),
        card([x, y + 10], [60, 20], [text], { paint, id }),
      ];
}

function locateInFlight(state: CutState, shard: number, layout: Layout): Position {
  const [x, y] = locate(getCommitTime(state, SHARDS[shard]!.writer), -1, layout);
  return layout === 'wide' ? [x + [-76, 4, 40][shard]!, 60] : [44, y + [-4, 20, 42][shard]! + 8];
}

const listInFlight = ({ events }: CutState): number[] =>
  [0, 1, 2].filter(
    (shard) => !events.includes(shard) && SHARDS[shard]!.writer <= countCommits(events),
  );

function locateCommit(state: CutState, writer: number, layout: Layout): Position {
  const [x, y] = locate(getCommitTime(state, writer), -1, layout);
  return layout === 'wide'
    ? [x + (writer === 1 ? -40 : 50), y]
    : [x, y + (writer === 1 ? -28 : 16)];
}

function drawWrites(state: CutState, layout: Layout): Shape[] {
  const isWide = layout === 'wide';
  const committed = TRANSACTIONS.slice(0, countCommits(state.events));
  const [secondX] = locateCommit(state, 2, layout);
  return [
    ...SHARDS.flatMap(({ writer }, shard) => {
      if (!state.events.includes(shard)) return [];
      const [x, y] = locate(state.events.indexOf(shard) + 1, shard, layout);
      const start = locateCommit(state, writer, layout);
      const style = { paint: getPaint(writer), isBold: true };
      const bend = isWide ? 84 - shard * 5 : 102 - shard * 5;
      return isWide
        ? [
            curve(`M${start[0] + (shard === 0 ? -20 : 0)} 36V${bend}H${x}`, style),
            arrow([x, bend], [x, y - 20], style),
          ]
        : [curve(`M${start}H${bend}V${y}`, style), arrow([bend, y], [x - 33, y], style)];
    }),
    ...committed.map((text, i) =>
      card(
        locateCommit(state, i + 1, layout),
        isWide ? [i ? 104 : 148, 30] : [84, 38],
        isWide ? [text] : [`T${i + 1}`, i ? 'Bob ships' : 'Alice pays 30'],
        { paint: getPaint(i + 1), isBold: true, id: `T${i + 1}` },
      ),
    ),
    ...(isWide && committed.length > 1
      ? [arrow([244, 26], [secondX - 56, 26]), label([(190 + secondX) / 2, 13], 'causes')]
      : []),
    ...listInFlight(state).map((shard) => {
      const { name, writer, versions } = SHARDS[shard]!;
      return card(locateInFlight(state, shard, layout), [76, 22], [`${name}: ${versions[1]}`], {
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
function drawDelay(state: CutState, layout: Layout): Shape[] {
  const { delayed } = state.config;
  const arrivals = state.events.filter((event) => event !== 'commit');
  if (arrivals.length < 2 || arrivals.slice(0, 2).includes(delayed)) return [];
  const [x, y] = locateInFlight(state, delayed, layout);
  const { name, writer } = SHARDS[delayed]!;
  const style = { paint: getPaint(writer), isBold: true, id: 'delayed' };
  if (layout === 'narrow') return [label([x, y + 21], `${name}: delayed`, style)];
  const [arrivalX] = locate(state.events.length, delayed, layout);
  return [
    label(arrivals.includes(delayed) ? [arrivalX - 10, y + 2] : [x + 68, y], 'delayed', style),
  ];
}

/** Places a read between two events, clear of the text of the versions. */
const getReadTime = ({ time }: Read): number => time + 0.75;

const getReadNumber = ({ reads, readCount }: CutState, read: Read): number =>
  readCount - reads.length + reads.indexOf(read) + 1;

function locateTag(read: Read, layout: Layout): Position {
  const [x, y] = locate(getReadTime(read), 0, layout);
  return layout === 'wide' ? [x, 266] : [105, y];
}

/** Marks when a read was asked. The tag is also the read's handle. */
function drawTag(state: CutState, read: Read, layout: Layout): Shape {
  const text = `${getReadNumber(state, read)} ${layout === 'wide' ? '↔' : '↕'}`;
  return card(locateTag(read, layout), [34, 16], [text], { paint: 'active', isBold: true });
}

/** Draws a read as a line from its tag through the versions that it returns. */
function drawRead(state: CutState, read: Read, layout: Layout): Shape[] {
  const { isNew, faults } = evaluateRead(state, read);
  const paint = faults.length > 0 ? 'bad' : 'good';
  // The line bends back in time at each shard whose newest version it skips.
  const skipped = isNew.map((isVisible, shard) =>
    isVisible ? -1 : state.events.slice(0, read.time).indexOf(shard),
  );
  const points = skipped.map((arrival, shard) => {
    const earlier = arrival < 0 ? Math.max(...skipped) : arrival;
    const time = isNew[shard] || earlier < 0 ? read.time : earlier;
    return locate(getReadTime({ ...read, time }), shard, layout);
  });
  const [tagX, tagY] = locateTag(read, layout);
  const path =
    layout === 'wide'
      ? `M${points.map(([x, y]) => `${x} ${y - 20}v40`).join('L')}V${tagY}H${tagX}`
      : `M${tagX} ${tagY}H118V${points[0]![1]}L${points.map(([x, y]) => `${x - 33} ${y}h66`).join('L')}`;
  return [
    curve(path, { paint, isBold: true }),
    ...points.map((point, shard) =>
      card(point, [15, 15], [`${getReadNumber(state, read)}`], {
        paint: faults.length > 0 ? 'failed' : 'done',
        isRound: true,
        id: `read ${shard}`,
      }),
    ),
  ];
}

/** Draws a card with a read's result. A phone has room only for that of the last read. */
function drawResult(state: CutState, read: Read, slot: number, layout: Layout): Shape[] {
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
  if (layout === 'wide') return [card([206 + slot * 198, 334], [190, 96], lines, style)];
  return isLast ? [card([175, 378], [344, 96], lines, style)] : [];
}

function drawParty([x, y]: Position, name: string, role: string, layout: Layout): Shape[] {
  return layout === 'wide'
    ? [
        machine([15, y], ''),
        label([34, y - 9], name, { anchor: 'start', isBold: true }),
        label([34, y + 9], role, { anchor: 'start', paint: 'soft' }),
      ]
    : [label([x, 12], name, { isBold: true }), label([x, 29], role, { paint: 'soft' })];
}

export function layOutCuts(state: CutState, layout: Layout): Shape[] {
  return [
    ...drawParty(locate(0, -1, layout), 'Primary', 'far away', layout),
    ...(layout === 'wide'
      ? [
          label([698, 22], 'time →', { anchor: 'end', paint: 'soft' }),
          ...drawParty([0, 334], 'Reader', 'reads all', layout),
        ]
      : [label([44, 312], 'time ↓', { paint: 'soft' })]),
    ...SHARDS.flatMap(({ name, item }, shard) => {
      const arrival = state.events.indexOf(shard) + 1;
      return [
        ...drawParty(locate(0, shard, layout), item, `shard ${name}`, layout),
        ...drawVersion(shard, [0, arrival || END], false, layout),
        ...(arrival ? drawVersion(shard, [arrival, END], true, layout) : []),
      ];
    }),
    ...drawWrites(state, layout),
    ...drawDelay(state, layout),
    ...state.reads.flatMap((read, slot) => drawResult(state, read, slot, layout)),
    ...state.reads
      .slice(-1)
      .flatMap((read) => [...drawRead(state, read, layout), drawTag(state, read, layout)]),
  ];
}

export const listTargets = (state: CutState, layout: Layout): Target<object>[] =>
  listInFlight(state).map((shard) => ({
    at: locateInFlight(state, shard, layout),
    size: [76, 24],
    action: { type: 'deliver', shard },
  }));

export const listHandles = (state: CutState, layout: Layout): Handle[] =>
  state.reads.slice(-1).map((read) => ({
    name: 'Time of the last read',
    at: locate(getReadTime(read), layout === 'wide' ? 1.2 : 0.8, layout),
    size: layout === 'wide' ? [34, 186] : [260, 26],
    value: read.time,
    min: 0,
    max: state.events.length,
    axis: layout === 'wide' ? 'x' : 'y',
    pitch: PITCH[layout],
  }));
