import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  between,
  boxAt,
  cell,
  columns,
  inset,
  inside,
  type Point,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  type Shape,
  shade,
} from '#drawing/sketch/shapes.ts';
import { firstThatFits } from '#drawing/sketch/text.ts';
import {
  findCycle,
  getName,
  isQueued,
  type LockRequest,
  type LockState,
  listLive,
  listPrecedences,
  listWaits,
  PROGRAMS,
  ROWS,
  TRANSACTIONS,
} from './model.ts';

const EDGE_LABEL: Size = [18, 20];
export const HEIGHT = 388;
const COLOURS: readonly Paint[] = ['a', 'b', 'd', 'c'];
const HEADING = { anchor: 'start', isBold: true } as const;
const GEOMETRY = {
  wide: {
    table: { width: 424, height: 212, top: 58, pitch: 60, chip: 34 },
    graph: {
      panel: { x: 432, y: 0, width: 268, height: 212 },
      nodes: [
        [592, 52],
        [660, 170],
        [524, 170],
        [472, 74],
      ],
    },
    history: { top: 218, pitch: 20 },
  },
  narrow: {
    table: { width: 350, height: 118, top: 40, pitch: 30, chip: 22 },
    graph: {
      panel: { x: 0, y: 121, width: 350, height: 126 },
      nodes: [
        [222, 143],
        [310, 210],
        [134, 210],
        [34, 210],
      ],
    },
    history: { top: 250, pitch: 16 },
  },
} as const;

const isSame = (a: LockRequest, b: LockRequest): boolean =>
  a.transaction === b.transaction && a.row === b.row;

function drawLocks(canvas: Canvas, state: LockState, newest: LockRequest | undefined): Drawing {
  const { width, height, top, pitch, chip } = GEOMETRY[canvas.layout].table;
  const panel = inside(canvas, 'top-left', [width, height]);
  const column = columns(
    inset(panel, 9, 0),
    { row: '12fr', holders: '36fr', gap: '6fr', queue: '39fr' },
    3,
  );
  const shown = state.config.releasesEarly && newest ? [newest] : listLive(state);
  const drawRequest = (request: LockRequest, slot: Box): Shape =>
    card(slot, `${getName(request.transaction)} · ${request.mode}`, {
      id: `request ${request.transaction} ${request.row}`,
      from: `transaction ${request.transaction}`,
      paint: request === newest ? 'active' : COLOURS[request.transaction]!,
      isDashed: isQueued(state, request),
      isBold: true,
    });
  return [
    rectangle(panel, { paint: 'sheet' }),
    label([column.row.x, 14], 'Row', HEADING),
    label(
      [column.holders.x, 14],
      state.config.releasesEarly ? 'Held the lock briefly' : 'Holds the lock',
      HEADING,
    ),
    label([column.queue.x, 14], 'Waits in the queue', HEADING),
    ROWS.map((row, i) => {
      const [x, y] = [column.row.x + 17, top + i * pitch];
      const lane = boxAt([x, y], [0, chip]);
      const well = inset(cell(column.queue, lane), 0, -3);
      const held = columns(cell(column.holders, lane), 2, 4);
      const waiting = columns(inset(well, 6, 3), 2, 8);
      const holders = shown.filter((each) => each.row === row && !isQueued(state, each));
      const queue = shown.filter((each) => each.row === row && isQueued(state, each));
      const shackle = `M${x - 8} ${y}v${-chip / 3}a8 8 0 0 1 16 0v${chip / 3}`;
      return [
        holders.length > 0 && [
          curve(shackle, { paint: 'data', isBold: true }),
          line([x, y], [column.holders.x, y], { paint: 'data', isBold: true }),
        ],
        card(boxAt([x, y + 3], [30, chip - 6]), row, { paint: 'data', isBold: true }),
        rectangle(well, { paint: 'soft' }),
        queue.length > 0 && arrow(well, held[Math.max(0, holders.length - 1)]!),
        holders.map((request, place) => drawRequest(request, held[place]!)),
        queue.map((request, place) => drawRequest(request, waiting[place]!)),
      ];
    }),
  ];
}

function drawGraph(canvas: Canvas, state: LockState): Drawing {
  const { panel, nodes } = GEOMETRY[canvas.layout].graph;
  const { releasesEarly } = state.config;
  const edges = releasesEarly ? listPrecedences(state) : listWaits(state);
  const cycle = findCycle(edges);
  return [
    rectangle(panel, { paint: 'sheet' }),
    label(
      anchor(inset(panel, 10, 14), 'top-left'),
      releasesEarly ? 'Must come before' : 'Wait-for graph',
      HEADING,
    ),
    cycle.length > 0 && [
      shade(nodes.slice(0, 3), { paint: 'bad' }),
      label([nodes[0][0], (nodes[0][1] + 2 * nodes[1][1]) / 3], 'cycle', {
        paint: 'bad',
        isBold: true,
      }),
    ],
    edges.map((edge) => {
      const [[x1, y1], [x2, y2]] = [nodes[edge.from]!, nodes[edge.to]!];
      const along = (share: number): Point => between([x1, y1], [x2, y2], share);
      const margin = 25 / Math.hypot(x2 - x1, y2 - y1);
      const paint = cycle.includes(edge) ? 'bad' : 'plain';
      return [
        arrow(along(margin), along(1 - margin), { paint, isBold: true }),
        card(boxAt(along(0.48), EDGE_LABEL), edge.row, { paint }),
      ];
    }),
    nodes.map(([x, y], i) => {
      const status = state.victims.includes(i) ? 'victim' : state.statuses[i]!;
      const paint = status === 'committed' ? 'good' : 'bad';
      const note =
        i === 0
          ? label([x + 20, y], status, { paint, anchor: 'start' })
          : label([x, y + 28], status, { paint });
      return [
        machine([x, y], getName(i), { paint: COLOURS[i]!, id: `transaction ${i}` }),
        status !== 'open' && note,
      ];
    }),
  ];
}

function drawHistory(canvas: Canvas, states: readonly LockState[]): Drawing {
  const { top, pitch } = GEOMETRY[canvas.layout].history;
  const width = canvas.width;
  const { times } = columns(canvas, { names: 34, times: '1fr', margin: 16 });
  const toX = scaleLinear([1, 1 + Math.max(8, states.length)], xRange(times));
  const toY = (lane: number): number => top + 16 + (lane + 1) * pitch;

  function drawBars(request: LockRequest, lane: number): Drawing {
    const asked = states.findIndex(({ requests }) =>
      requests.some((each) => isSame(each, request)),
    );
    const phases = states.map((state, step) => {
      if (isQueued(state, request)) return 'waits';
      return step === asked || listLive(state).some((each) => isSame(each, request))
        ? 'holds'
        : null;
    });
    return (['waits', 'holds'] as const).map((phase) => {
      if (!phases.includes(phase)) return [];
      const [left, right] = [toX(phases.indexOf(phase)), toX(phases.lastIndexOf(phase) + 1)];
      const { mode, row, transaction } = request;
      const words = phase === 'waits' ? `for ${row}` : `${mode} on ${row}`;
      const bar = beside([left, toY(lane)], 'right', [right - left, pitch - 1]);
      const text = phase === 'waits' ? `waits for ${row}` : `${mode} lock on ${row}`;
      return [
        rectangle(bar, {
          id: `${phase} ${lane}`,
          paint: phase === 'waits' ? 'plain' : COLOURS[transaction]!,
          isDashed: phase === 'waits',
        }),
        label(inset(bar, 4, 0), firstThatFits(text, words, row), {
          id: `${phase} text ${lane}`,
          anchor: 'start',
        }),
      ];
    });
  }
  return [
    rectangle({ x: 0, y: top, width, height: HEIGHT - top }, { paint: 'well' }),
    label(
      [10, top + 12],
      !canvas.isNarrow && !states[0]!.config.releasesEarly
        ? 'Locks over time: a transaction first takes locks, then releases them all'
        : 'Locks over time',
      HEADING,
    ),
    TRANSACTIONS.map((i) => label([10, toY(2 * i)], getName(i), HEADING)),
    PROGRAMS.flat().map(drawBars),
  ];
}

/** Draws the last of a run's states, with the history since the transactions last started. */
export function drawLocking(canvas: Canvas, run: readonly LockState[]): Drawing {
  const states = run.slice(run.findLastIndex(({ requests }) => requests.length === 0));
  const state = states.at(-1)!;
  const newest = state.requests.find(
    (request) => !states.at(-2)?.requests.some((each) => isSame(each, request)),
  );
  return [drawGraph(canvas, state), drawLocks(canvas, state, newest), drawHistory(canvas, states)];
}
