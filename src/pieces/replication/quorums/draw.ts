import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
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
  type Shape,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { CARD_WIDTH, type Column, LANE_START } from './columns.ts';
import { LANES, locate, placeVersion, ROW } from './layout.ts';
import {
  FALLBACKS,
  isStaleRead,
  listShared,
  NODE_NAMES,
  REPLICAS,
  type Read,
  type Write,
} from './model.ts';

const QUORUM: Size = [36, 38];
const MESSAGE_BUTTON: Size = [60, 42];
const MACHINE: Size = [36, 36];
const BAR_HEIGHT = 24;
const GAP = 3;
const NOTE_GAP = 12;
const LINE_HEIGHT = 18;
/** Distances before a column, at which its messages start, rise and end. */
const LEAD = { trunk: 36, source: 34, middle: 10, end: 8 } as const;
/** Length by which the bars extend beyond the last column. */
const OVERHANG = 64;
/** Room for the version at the start of a bar, and the least width of a bar with a hint. */
const VERSION_WIDTH = 23;
const MIN_HINT_WIDTH = 55;

const placeMachine = ({ layout }: Canvas, row: Box): Box =>
  beside(cell(LANE_START[layout], row), 'left', MACHINE);

const placeQuorum = (x: number, nodes: readonly number[]): Box =>
  enclose(...nodes.map((node) => boxAt(locate(x, node), QUORUM)));

const getVersionPaint = (version: number): Paint =>
  version === 0 ? 'plain' : version % 2 ? 'data' : 'dark';

/** Draws the version that a node has in a column. */
function drawVersion({ x, state, index }: Column, node: number, from?: string): Shape {
  const version = state.stored[node]!;
  return card(placeVersion(x, node), `v${version}`, {
    paint: getVersionPaint(version),
    isRound: true,
    isBold: true,
    id: `version ${index} ${node}`,
    from,
  });
}

/** Encloses the nodes of a quorum: together if they are adjacent, and otherwise each alone. */
function drawQuorum(column: Column, nodes: readonly number[], paint: Paint): Drawing {
  const [first, last] = [Math.min(...nodes), Math.max(...nodes)];
  if (last - first >= nodes.length) return nodes.map((node) => drawQuorum(column, [node], paint));
  return rectangle(placeQuorum(column.x, nodes), {
    paint: 'clear',
    outline: paint,
    isRound: true,
    isBold: true,
    id: `quorum ${column.index} ${first}`,
  });
}

const drawCard = (
  { x, index }: Column,
  row: Box,
  lines: readonly string[],
  paint: Paint,
  from?: string,
): Shape =>
  card(boxAt(cell(x, row), [CARD_WIDTH, row.height]), lines, {
    paint,
    isBold: true,
    id: `card ${index}`,
    from,
  });

function drawWrite(column: Column, { nodes, lost, version, isSloppy }: Write): Drawing {
  const { x, index } = column;
  const { w } = column.state.config;
  const isConfirmed = nodes.length >= w;
  const lines = [
    `${isSloppy ? 'sloppy' : 'write'} v${version}`,
    isConfirmed ? 'confirmed' : `failed: ${nodes.length} of ${w}`,
  ];
  const trunk = x - LEAD.trunk;
  return [
    line(cell(trunk, ROW.writer), locate(trunk, Math.min(...nodes, ...lost))),
    nodes.map((node) => arrow(locate(trunk, node), placeQuorum(x, [node]))),
    lost.map((node) => {
      const end = locate(x - LEAD.end, node);
      return [line(locate(trunk, node), end), badge(end, 'cross')];
    }),
    drawCard(column, ROW.writer, lines, isConfirmed ? 'good' : 'bad'),
    nodes.map((node) => drawVersion(column, node, `card ${index}`)),
    isConfirmed && drawQuorum(column, nodes.slice(0, w), 'plain'),
    isConfirmed && nodes[0] === 0 && label(cell(x, ROW.quorumSize), `W = ${w}`, { isBold: true }),
  ];
}

function drawRead(column: Column, { nodes, version }: Read): Drawing {
  const { x, state, index } = column;
  const isStale = isStaleRead(state);
  const newest = nodes.find((node) => state.stored[node] === version);
  const shared = version === state.confirmed ? listShared(state) : [];
  const choice = nodes.length === 1 ? 'only reply' : `newest of ${nodes.length}`;
  const verdict = shared.length === 1 ? `${NODE_NAMES[shared[0]!]} is in both` : choice;
  return [
    arrow(placeQuorum(x, nodes), cell(x, ROW.reader), {
      paint: 'accent',
      isBold: true,
    }),
    label(anchor(cell(x, ROW.quorumSize), 'right', 2 * GAP), `R = ${nodes.length}`, {
      paint: 'accent',
      isBold: true,
      anchor: 'start',
    }),
    nodes.map((node) => drawVersion(column, node)),
    drawQuorum(column, nodes, 'accent'),
    drawCard(
      column,
      ROW.reader,
      [`${isStale ? 'stale ' : ''}read v${version}`, isStale ? 'no overlap' : verdict],
      isStale ? 'bad' : 'good',
      `version ${index} ${newest}`,
    ),
  ];
}

function drawOperation(column: Column): Drawing {
  const { x, index } = column;
  const { last, config, sent } = column.state;
  switch (last.kind) {
    case 'write':
      return drawWrite(column, last);
    case 'read':
      return drawRead(column, last);
    case 'refused-write':
      return [
        arrow(cell(x, ROW.writer), placeVersion(x, 2), { isDashed: true }),
        drawCard(column, ROW.writer, [`write v${sent + 1}`, `refused: 1 of ${config.w}`], 'bad'),
      ];
    case 'refused-read':
      return drawCard(column, ROW.reader, ['read', `refused: 2 of ${config.r}`], 'bad');
    case 'repair': {
      const noteRow = [last.source, ...last.nodes].includes(2)
        ? ROW.nearWriter
        : ROW.abovePartition;
      return [
        last.nodes.map((node) => [
          arrow(
            locate(x - LEAD.source, last.source),
            anchor(cell(x - LEAD.end, LANES[node]!), last.source > node ? 'bottom' : 'top'),
            { paint: 'good', isBold: true },
          ),
          drawVersion(column, node, `version ${index - 1} ${last.source}`),
        ]),
        label(anchor(cell(x - LEAD.middle, noteRow), 'bottom', NOTE_GAP), 'read repair', {
          paint: 'good',
          isBold: true,
          id: `repair ${index}`,
        }),
      ];
    }
    case 'handoff':
      return [
        last.nodes.map((node) => [
          arrow(
            // A's arrow slants, to pass B's version.
            anchor(placeVersion(node === 0 ? x - LEAD.source : x, FALLBACKS[node]!), 'top'),
            anchor(
              cell(placeVersion(x, node), LANES[node]!),
              node === 0 ? 'bottom-left' : 'bottom',
            ),
            { paint: 'active', isBold: true },
          ),
          drawVersion(column, node, `hint ${FALLBACKS[node]}`),
        ]),
        drawCard(column, ROW.writer, ['hinted handoff'], 'active'),
      ];
    default:
      return [];
  }
}

/** Divides the time axis into the periods in which a value stays the same. */
function listPeriods<Value>(
  history: readonly Column[],
  end: number,
  getValue: (column: Column) => Value,
): readonly (Column & { value: Value; width: number })[] {
  const starts = history.filter(
    (column, i) => i === 0 || getValue(column) !== getValue(history[i - 1]!),
  );
  return starts.map((column, i) => ({
    ...column,
    value: getValue(column),
    width: (starts[i + 1]?.x ?? end) - column.x,
  }));
}

function drawLane(canvas: Canvas, history: readonly Column[], now: number, node: number): Drawing {
  const start = LANE_START[canvas.layout];
  const owner = NODE_NAMES[FALLBACKS.indexOf(node)];
  const periods = listPeriods(history, now, ({ state }) => state.stored[node]!).filter(
    ({ value }) => !owner || value > 0,
  );
  return [
    machine(placeMachine(canvas, LANES[node]!), NODE_NAMES[node]!),
    line(locate(start, node), locate(canvas.width, node), { paint: 'soft', isDashed: true }),
    periods.map(({ x, width, value }, i) => {
      const paint = getVersionPaint(value);
      const bar = beside(locate(x, node), 'right', [width, BAR_HEIGHT]);
      const { version, hint } = columns(bar, { version: VERSION_WIDTH, hint: '1fr' });
      const hasHint = owner !== undefined && width > MIN_HINT_WIDTH && i === periods.length - 1;
      return [
        rectangle(bar, { paint, id: `bar ${node} ${value}` }),
        x === start && label(centre(version), `v${value}`, { paint }),
        hasHint &&
          label(hint, firstThatFits(`hint for ${owner}`, `for ${owner}`), {
            paint,
            anchor: 'start',
            id: `hint ${node}`,
          }),
      ];
    }),
  ];
}

const drawPartitions = (canvas: Canvas, history: readonly Column[], now: number): Drawing =>
  listPeriods(history, now, ({ state }) => state.isCut)
    .filter(({ value }) => value)
    .map(({ x, width }, i) => {
      const period = { ...ROW.network, x, width };
      const note = cell(period, ROW.abovePartition);
      return [
        shade(traceBracket(period), { paint: 'bad' }),
        line(anchor(note, 'bottom-left'), anchor(note, 'bottom-right'), {
          paint: 'bad',
          isBold: true,
          isDashed: true,
        }),
        width > canvas.measure('partition', { isBold: true }) &&
          label(anchor(note, 'left', -GAP), bold('partition'), {
            anchor: 'start',
            id: `partition ${i}`,
          }),
      ];
    });

/** Draws each node's version over time, between the reads above and the writes below. */
export function drawHistory(
  canvas: Canvas,
  history: readonly Column[],
  hasFallbacks: boolean,
): Drawing {
  const now = Math.min(canvas.width, history.at(-1)!.x + OVERHANG);
  const heading = { isBold: true, anchor: 'start' } as const;
  return [
    drawPartitions(canvas, history, now),
    label(ROW.reader, 'Reader', heading),
    label(ROW.writer, 'Writer', heading),
    label(cell(canvas.width, ROW.timeNote), 'time →', { anchor: 'end' }),
    [...REPLICAS, ...(hasFallbacks ? FALLBACKS : [])].map((node) =>
      drawLane(canvas, history, now, node),
    ),
    history.slice(1).map(drawOperation),
    !canvas.isNarrow && [
      machine(placeMachine(canvas, ROW.reader), ''),
      machine(placeMachine(canvas, ROW.writer), ''),
      label(LANES[1]!, 'Replicas', heading),
      label(anchor(centre(LANES[1]!), 'bottom', LINE_HEIGHT), 'N = 3', {
        anchor: 'start',
        paint: 'soft',
      }),
      hasFallbacks && label(ROW.fallbacks, ['Fallback', 'nodes'], heading),
    ],
  ];
}

/** Lists the messages of the latest write, which a press loses. */
export function drawButtons(history: readonly Column[]): Drawing {
  const { x, state } = history.at(-1)!;
  if (state.last.kind !== 'write') return [];
  return state.last.nodes.map((node) =>
    button(boxAt(locate(x - LEAD.middle, node), MESSAGE_BUTTON), { type: 'lose', node }),
  );
}
