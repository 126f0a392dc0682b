import type { Paint } from '#drawing/paints.ts';
import { beside, boxAt, enclose, inset, type Size } from '#drawing/sketch/boxes.ts';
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
  type Shape,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { CARD_WIDTH, type Column, LANE_START } from './columns.ts';
import {
  FALLBACKS,
  isStaleRead,
  listShared,
  NODE_NAMES,
  REPLICAS,
  type Read,
  type Write,
} from './model.ts';

const QUORUM_MARGIN = 19;
const QUORUM_SIZE_Y = 60;
const VERSION: Size = [27, 26];
const MESSAGE_BUTTON: Size = [60, 42];
const READER_Y = 22;
const WRITER_Y = 346;
const PARTITION_Y = 172;
const CARD_SIZE = [CARD_WIDTH, 40] as const;
/** Distance from a write's column to the line on which its messages rise. */
const TRUNK = 36;
const getY = (node: number): number => [90, 132, 202, 252, 294][node]!;

const getVersionPaint = (version: number): Paint =>
  version === 0 ? 'plain' : version % 2 ? 'data' : 'dark';

/** Draws the version that a node has in a column. */
function drawVersion({ x, state, index }: Column, node: number, from?: string): Shape {
  const version = state.stored[node]!;
  return card(boxAt([x, getY(node)], VERSION), `v${version}`, {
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
  return rectangle(
    inset(
      enclose([column.x, getY(first)], [column.x, getY(last)]),
      1 - QUORUM_MARGIN,
      -QUORUM_MARGIN,
    ),
    {
      paint: 'clear',
      outline: paint,
      isRound: true,
      isBold: true,
      id: `quorum ${column.index} ${first}`,
    },
  );
}

const drawCard = (
  { x, index }: Column,
  y: number,
  lines: readonly string[],
  paint: Paint,
  from?: string,
): Shape =>
  card(boxAt([x, y], CARD_SIZE), lines, { paint, isBold: true, id: `card ${index}`, from });

function drawWrite(column: Column, { nodes, lost, version, isSloppy }: Write): Drawing {
  const { x, index } = column;
  const { w } = column.state.config;
  const isConfirmed = nodes.length >= w;
  const lines = [
    `${isSloppy ? 'sloppy' : 'write'} v${version}`,
    isConfirmed ? 'confirmed' : `failed: ${nodes.length} of ${w}`,
  ];
  return [
    line([x - TRUNK, WRITER_Y - 20], [x - TRUNK, getY(Math.min(...nodes, ...lost))]),
    nodes.map((node) => arrow([x - TRUNK, getY(node)], [x - 20, getY(node)])),
    lost.map((node) => [
      line([x - TRUNK, getY(node)], [x - 8, getY(node)]),
      badge([x - 8, getY(node)], 'cross'),
    ]),
    drawCard(column, WRITER_Y, lines, isConfirmed ? 'good' : 'bad'),
    nodes.map((node) => drawVersion(column, node, `card ${index}`)),
    isConfirmed && drawQuorum(column, nodes.slice(0, w), 'plain'),
    isConfirmed && nodes[0] === 0 && label([x, QUORUM_SIZE_Y], `W = ${w}`, { isBold: true }),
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
    arrow([x, getY(Math.min(...nodes)) - QUORUM_MARGIN], [x, READER_Y + 23], {
      paint: 'accent',
      isBold: true,
    }),
    label([x + 7, QUORUM_SIZE_Y], `R = ${nodes.length}`, {
      paint: 'accent',
      isBold: true,
      anchor: 'start',
    }),
    nodes.map((node) => drawVersion(column, node)),
    drawQuorum(column, nodes, 'accent'),
    drawCard(
      column,
      READER_Y,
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
        arrow([x, WRITER_Y - 20], [x, getY(2) + 15], { isDashed: true }),
        drawCard(column, WRITER_Y, [`write v${sent + 1}`, `refused: 1 of ${config.w}`], 'bad'),
      ];
    case 'refused-read':
      return drawCard(column, READER_Y, ['read', `refused: 2 of ${config.r}`], 'bad');
    case 'repair':
      return [
        last.nodes.map((node) => [
          arrow(
            [x - 33, getY(last.source)],
            [x - 7, getY(node) + 16 * Math.sign(last.source - node)],
            { paint: 'good', isBold: true },
          ),
          drawVersion(column, node, `version ${index - 1} ${last.source}`),
        ]),
        label([x - 10, last.nodes.includes(2) || last.source === 2 ? 231 : 184], 'read repair', {
          paint: 'good',
          isBold: true,
          id: `repair ${index}`,
        }),
      ];
    case 'handoff':
      return [
        last.nodes.map((node) => [
          arrow(
            [x - (node ? 0 : 34), getY(FALLBACKS[node]!) - 12],
            [x - (node ? 0 : 14), getY(node) + 16],
            { paint: 'active', isBold: true },
          ),
          drawVersion(column, node, `hint ${FALLBACKS[node]}`),
        ]),
        drawCard(column, WRITER_Y, ['hinted handoff'], 'active'),
      ];
    default:
      return [];
  }
}

/** Divides the time axis into the periods in which a value stays the same. */
function listPeriods<Value>(
  columns: readonly Column[],
  end: number,
  getValue: (column: Column) => Value,
): readonly (Column & { value: Value; width: number })[] {
  const starts = columns.filter(
    (column, i) => i === 0 || getValue(column) !== getValue(columns[i - 1]!),
  );
  return starts.map((column, i) => ({
    ...column,
    value: getValue(column),
    width: (starts[i + 1]?.x ?? end) - column.x,
  }));
}

function drawLane(canvas: Canvas, columns: readonly Column[], now: number, node: number): Drawing {
  const y = getY(node);
  const start = LANE_START[canvas.layout];
  const owner = NODE_NAMES[FALLBACKS.indexOf(node)];
  const periods = listPeriods(columns, now, ({ state }) => state.stored[node]!).filter(
    ({ value }) => !owner || value > 0,
  );
  const shapes: Drawing[] = [
    machine([start - 18, y - 1], NODE_NAMES[node]!),
    line([start, y], [canvas.width, y], { paint: 'soft', isDashed: true }),
  ];
  for (const [i, { x, width, value }] of periods.entries()) {
    const paint = getVersionPaint(value);
    shapes.push(
      rectangle({ x, y: y - 12, width, height: 24 }, { paint, id: `bar ${node} ${value}` }),
    );
    if (x === start) shapes.push(label([x + 12, y], `v${value}`, { paint }));
    if (owner && width > 55 && i === periods.length - 1)
      shapes.push(
        label(
          beside([x + 23, y], 'right', [width - 23, 0]),
          firstThatFits(`hint for ${owner}`, `for ${owner}`),
          { paint, anchor: 'start', id: `hint ${node}` },
        ),
      );
  }
  return shapes;
}

const drawPartitions = (canvas: Canvas, columns: readonly Column[], now: number): Drawing =>
  listPeriods(columns, now, ({ state }) => state.isCut)
    .filter(({ value }) => value)
    .map(({ x, width }, i) => [
      shade(`M${x} 46h${width}V322H${x}Z`, { paint: 'bad' }),
      line([x, PARTITION_Y], [x + width, PARTITION_Y], {
        paint: 'bad',
        isBold: true,
        isDashed: true,
      }),
      width > canvas.measure('partition', { isBold: true }) &&
        label([x + 3, PARTITION_Y - 11], bold('partition'), {
          anchor: 'start',
          id: `partition ${i}`,
        }),
    ]);

/** Draws each node's version over time, between the reads above and the writes below. */
export function drawHistory(
  canvas: Canvas,
  columns: readonly Column[],
  hasFallbacks: boolean,
): Drawing {
  const now = Math.min(canvas.width, columns.at(-1)!.x + 64);
  const heading = { isBold: true, anchor: 'start' } as const;
  const shapes: Drawing[] = [
    drawPartitions(canvas, columns, now),
    label([0, READER_Y], 'Reader', heading),
    label([0, WRITER_Y], 'Writer', heading),
    label([canvas.width, 315], 'time →', { anchor: 'end' }),
    [...REPLICAS, ...(hasFallbacks ? FALLBACKS : [])].map((node) =>
      drawLane(canvas, columns, now, node),
    ),
    columns.slice(1).map(drawOperation),
  ];
  if (canvas.isNarrow) return shapes;
  shapes.push(
    machine([78, READER_Y], ''),
    machine([78, WRITER_Y], ''),
    label([0, getY(1)], 'Replicas', heading),
    label([0, getY(1) + 18], 'N = 3', { anchor: 'start', paint: 'soft' }),
  );
  if (hasFallbacks)
    shapes.push(label([0, (getY(3) + getY(4)) / 2], ['Fallback', 'nodes'], heading));
  return shapes;
}

/** Lists the messages of the latest write, which a press loses. */
export function drawButtons(columns: readonly Column[]): Drawing {
  const { x, state } = columns.at(-1)!;
  if (state.last.kind !== 'write') return [];
  return state.last.nodes.map((node) =>
    button(boxAt([x - 10, getY(node)], MESSAGE_BUTTON), { type: 'lose', node }),
  );
}
