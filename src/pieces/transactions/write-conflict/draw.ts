import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  type Box,
  beside,
  boxAt,
  centre,
  columns,
  enclose,
  inset,
  inside,
  type Point,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Shape,
} from '#drawing/sketch/shapes.ts';
import { firstThatFits } from '#drawing/sketch/text.ts';
import {
  CONFLICT,
  type CounterState,
  getName,
  INITIAL_LIKES,
  listPlainWrites,
  type Operation,
} from './engine.ts';

const ERROR: Size = [104, 22];

/** Lanes 0 and 1 belong to the transactions, and the document lies between them. */
const DOCUMENT = 0.5;
const IDENTITIES = ['a', 'b'] as const;

/** Time runs to the right, or downwards on a phone. Operation n takes place at time n + 0.5. */
interface Axes {
  readonly canvas: Canvas;
  readonly end: number;
  locate(time: number, lane: number): Point;
  place(start: number, end: number, lane: number, margin?: number): Box;
}

function createAxes(canvas: Canvas, operationCount: number): Axes {
  const end = Math.max(8, operationCount) + 0.2;
  const { pick, turnBox } = canvas;
  const { diagram } = rows(canvas, { diagram: pick(292, 362) });
  const { times } = columns(turnBox(diagram), { names: pick(78, 56), times: '1fr', margin: 2 });
  const toTime = scaleLinear([0, end], xRange(times));
  const toLane = scaleLinear(yRange(inset(times, pick(46, 44))));
  function place(start: number, stop: number, lane: number, margin = 0): Box {
    const bar = beside([toTime(start), toLane(lane)], 'right', [
      toTime(stop) - toTime(start),
      pick(44, 82),
    ]);
    return turnBox(inset(bar, 1 + margin / 2, margin));
  }
  return { canvas, end, place, locate: (time, lane) => centre(place(time, time, lane)) };
}

function drawDocument({ operations }: CounterState, { place, locate, end }: Axes): Drawing {
  const versions = [
    { value: INITIAL_LIKES, start: 0 },
    ...operations.flatMap(({ kind, value }, time) =>
      kind === 'commit' ? [{ value, start: time + 0.5 }] : [],
    ),
  ];
  const committed = versions.map(({ value, start }, index) => {
    const paint = value === INITIAL_LIKES + 2 ? 'done' : 'data';
    return [
      rectangle(place(start, versions[index + 1]?.start ?? end, DOCUMENT), {
        paint,
        id: `version ${value}`,
      }),
      label(locate(start + 0.35, DOCUMENT), `${value}`, {
        paint,
        isBold: true,
        id: `value ${value}`,
      }),
    ];
  });
  const uncommitted = operations.map(({ kind, value, transaction }, time) => {
    if (kind !== 'write') return [];
    const stop = versions.find(({ start }) => start > time)?.start ?? operations.length + 0.5;
    const text = firstThatFits(`${value}, uncommitted`, `${value}`);
    return card(place(time + 0.25, stop, DOCUMENT, 6), text, {
      paint: IDENTITIES[transaction]!,
      isDashed: true,
      id: `pending ${value}`,
      from: `operation ${time}`,
    });
  });
  return [committed, uncommitted];
}

function drawAttempts({ operations }: CounterState, { place, locate, canvas }: Axes): Drawing {
  return operations.map(({ kind, transaction, value }, time) => {
    if (kind !== 'read') return [];
    const last = operations.findIndex(
      (later, at) => at > time && later.transaction === transaction && later.kind !== 'write',
    );
    const isRetry = operations
      .slice(0, time)
      .some((earlier) => earlier.transaction === transaction);
    const bar = rectangle(place(time, last < 0 ? operations.length : last + 1, transaction), {
      paint: IDENTITIES[transaction]!,
      id: `attempt ${time}`,
    });
    if (canvas.isNarrow) return [bar];
    const start = locate(time, transaction === 0 ? -0.17 : 1.17);
    const note = `snapshot ${value}`;
    return [
      bar,
      label(
        enclose(start, [canvas.width, start[1]]),
        isRetry ? firstThatFits(`retry: ${note}`, 'retry') : note,
        { anchor: 'start', paint: 'soft' },
      ),
    ];
  });
}

function drawOperation(
  { kind, transaction, value }: Operation,
  time: number,
  { place, locate, canvas }: Axes,
): Drawing {
  const towardsDocument = (share: number): Point =>
    locate(time + 0.5, Math.abs(transaction - share));
  const [near, far] = [
    towardsDocument(canvas.pick(0.12, 0.16)),
    towardsDocument(canvas.pick(0.38, 0.335)),
  ];
  const text = {
    read: `read ${value}`,
    write: `write ${value}`,
    refused: `write ${value}`,
    commit: 'commit',
  }[kind];
  const paint = ({ read: 'plain', write: 'plain', refused: 'failed', commit: 'done' } as const)[
    kind
  ];
  const step = card(place(time, time + 1, transaction, 6), text, {
    paint,
    id: `operation ${time}`,
    from: kind === 'read' ? `version ${value}` : undefined,
  });
  const style = { paint: IDENTITIES[transaction]!, isBold: true };
  if (kind !== 'refused')
    return [step, kind === 'read' ? arrow(far, near, style) : arrow(near, far, style)];
  const [x, y] = towardsDocument(0.25);
  const failure = { paint: 'bad', isBold: true } as const;
  return [
    step,
    line(near, far, failure),
    badge(far, 'cross'),
    canvas.pick(
      card(boxAt([x, y], ERROR), CONFLICT.codeName, failure),
      label([x, y - 17], 'abort', failure),
    ),
  ];
}

function drawComparison(canvas: Canvas, state: CounterState): Drawing {
  const [first, second] = listPlainWrites(state);
  if (!first || !second) return [];
  const panel = inside(canvas, 'bottom', [canvas.width, 84]);
  const { title, steps } = rows(inset(panel, 8), { title: 16, steps: '1fr' }, 8);
  const boxes = columns(steps, 3, 4);
  const isLost = first.value === second.value;
  const drawStep = (column: number, lines: string[], paint: Paint): Shape =>
    card(boxes[column]!, lines, { paint, isBold: true });
  return [
    rectangle(panel, { paint: 'well' }),
    label(title, 'The same reads and writes without transactions', {
      anchor: 'start',
      isBold: true,
    }),
    drawStep(
      0,
      [`${isLost ? 'Both read' : `${getName(first.transaction)} reads`} ${INITIAL_LIKES}`],
      'data',
    ),
    drawStep(1, [`${getName(first.transaction)} writes ${first.value}`], 'data'),
    drawStep(
      2,
      [
        `${getName(second.transaction)} writes ${second.value}`,
        isLost ? 'a lost update' : 'by lucky timing',
      ],
      isLost ? 'bad' : 'data',
    ),
  ];
}

export function drawCounter(canvas: Canvas, state: CounterState): Drawing {
  const axes = createAxes(canvas, state.operations.length);
  const { locate, end } = axes;
  const locateName = (lane: number): Point =>
    canvas.pick([36, locate(0, lane)[1]], [locate(0, lane)[0], 26]);
  const [x, y] = locateName(DOCUMENT);
  return [
    IDENTITIES.map((paint, lane) => [
      machine(locateName(lane), getName(lane), { paint }),
      line(locate(0, lane), locate(end, lane), { paint: 'soft' }),
    ]),
    label([x, y - 9], 'Document', { isBold: true }),
    label([x, y + 9], 'likes', { paint: 'soft' }),
    drawDocument(state, axes),
    drawAttempts(state, axes),
    state.operations.map((operation, time) => drawOperation(operation, time, axes)),
    drawComparison(canvas, state),
  ];
}
