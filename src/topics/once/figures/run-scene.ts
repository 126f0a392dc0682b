import { toPercent } from '#drawing/percent.ts';
import type { Scene, Text } from '#drawing/sequence/scene.ts';
import { HEADER_HEIGHT, type LaneId, type Row, type SequenceView } from './sequence-view.ts';

/** Layout of a run's steps as a sequence diagram. `RunDiagram` styles the classes of its texts. */

interface Options {
  readonly height: number;
  /** Whether the latest step is highlighted. */
  readonly isLive: boolean;
  readonly showsPoints: boolean;
}

interface Grid extends SequenceView, Options {
  readonly pitch: number;
  /** Returns the position of a lifeline, as a fraction of the width. */
  getX(lane: LaneId): number;
  getTop(row: number): number;
  /** Returns the position of a row's arrow, which leaves room for the label above it. */
  getArrowY(row: number): number;
}

/** Row height from which each line's crash point has room for its number. */
const MIN_NUMBERED_PITCH = 27;
/** Five lifelines leave their boxes' centres, so that a statement fits between two on a phone. */
const CROWDED_SHIFTS = [-0.02, -0.03, 0.03, 0.01, 0.01];

export const getPitch = ({ rows }: SequenceView, height: number): number =>
  (height - HEADER_HEIGHT) / rows.length;

/** Lists the identity of each row, by which it moves when a different run is shown. */
function listIds(rows: readonly Row[]): readonly string[] {
  const names = rows.map(({ band, text }) => `${band} ${text}`);
  return names.map(
    (name, i) => `${name} ${names.slice(0, i).filter((each) => each === name).length}`,
  );
}

function layOutMessage(
  { getX, lanes }: Grid,
  row: Row,
  y: number,
  label: Text,
  isDone: boolean,
): Scene {
  const { actor, arrow, result } = row;
  const [from, to] = [getX(arrow!.from), getX(arrow!.to)];
  const place =
    arrow!.from === actor && to > from
      ? ({ dx: 7, anchor: 'start' } as const)
      : actor === 'relay'
        ? ({ dx: -9, anchor: 'end' } as const)
        : ({ x: toPercent((from + to) / 2), dx: 0, anchor: 'middle' } as const);
  const head = { x: toPercent(to), y };
  // Right of the last lifeline there is little room.
  const isAtEdge = arrow!.to === lanes.at(-1)!.id;
  const effect = {
    ...label,
    key: 'result',
    text: result!,
    ...head,
    y: y + 1,
    dx: isAtEdge ? 4 : 7,
  };
  return [
    // The label comes first, so that its halo does not cover the arrow.
    { ...label, kind: 'code', y: y - 4, ...place },
    {
      type: 'arrow',
      key: 'arrow',
      kind: !isDone ? 'planned' : arrow!.isResponse ? 'reply' : 'request',
      from: { x: toPercent(from), y },
      to: head,
      colour: label.colour,
      hasHead: true,
    },
    ...(isDone && result ? [{ ...effect, className: isAtEdge ? `edge ${actor}` : undefined }] : []),
  ];
}

/** Lays out one step: a message with its effect, or a note on a lifeline. */
function layOutRow(grid: Grid, row: Row, i: number): Scene {
  const { actor, arrow, fault, point, text, isWrong } = row;
  const isDone = i < grid.doneCount;
  const [x, y] = [toPercent(grid.getX(actor)), grid.getArrowY(i)];
  const colour = !isDone ? 'soft' : isWrong || fault ? 'danger-ink' : 'ink';
  const label: Text = {
    type: 'text',
    key: 'label',
    kind: 'note',
    text,
    x,
    y,
    dx: 13,
    anchor: 'start',
    colour,
    halo: 'halo',
    isLight: !isDone,
  };
  const parts = [...(arrow ? layOutMessage(grid, row, y, label, isDone) : [label])];
  if (fault) {
    const mark = {
      type: 'mark',
      key: 'fault',
      shape: fault === 'x' ? 'cross' : 'pause',
      x,
      y: y - 4,
      scale: 1.5,
    } as const;
    parts.push({ type: 'group', key: 'fault', isFaint: !isDone, parts: [mark] });
  }
  if (point && (fault || (grid.showsPoints && grid.pitch >= MIN_NUMBERED_PITCH))) {
    const at = { x, dx: -19, y: y - (fault ? 4 : Math.min(22, grid.pitch / 2)) };
    const number = {
      ...at,
      y: at.y + 4,
      text: `${point}`,
      colour: fault ? 'on-danger' : 'danger-ink',
    };
    parts.push({
      type: 'group',
      key: 'point',
      className: fault ? 'point failed' : 'point',
      parts: [
        { type: 'mark', key: 'badge', shape: 'badge', colour: fault ? 'danger' : 'card', ...at },
        { type: 'text', key: 'number', kind: 'name', ...number },
      ],
    });
  }
  return parts;
}

const toBar = (
  { getX }: Grid,
  key: string,
  lane: LaneId,
  top: number,
  bottom: number,
  colour: string,
): Scene => {
  const x = toPercent(getX(lane));
  return [{ type: 'line', key, kind: 'bar', colour, from: { x, y: top }, to: { x, y: bottom } }];
};

/** Lays out each attempt's name, and the bar that shows its process at work. */
function layOutAttempts(grid: Grid, ids: readonly string[]): Scene {
  const { bands, rows, lanes, doneCount, isLive, getTop, getArrowY } = grid;
  return bands.flatMap(({ name, actor, start, end }): Scene => {
    const last = Math.min(end, doneCount) - 1;
    const isLeft = actor === 'relay' ? lanes[0]!.id === 'client' : rows[start]!.point;
    const place = isLeft
      ? ({ x: '1%', anchor: 'start' } as const)
      : ({ x: '99%', anchor: 'end' } as const);
    const key = `band ${ids[start]}`;
    return [
      ...(last >= start
        ? toBar(grid, `bar ${start}`, actor, getArrowY(start) - 3, getArrowY(last) + 2, 'ink')
        : []),
      {
        type: 'group',
        key,
        sharedId: key,
        className: isLive && start === doneCount - 1 ? 'band-name latest' : 'band-name',
        parts: [
          {
            type: 'text',
            key,
            kind: 'note',
            text: name,
            y: getTop(start) + 12,
            colour: 'soft',
            halo: 'halo',
            ...place,
          },
        ],
      },
    ];
  });
}

function layOutRows(grid: Grid, ids: readonly string[]): Scene {
  const { rows, doneCount, isLive, pitch, getArrowY } = grid;
  return rows.flatMap((row, i): Scene => {
    // A crash or a lost connection rolls the transaction back without a message to the database.
    const isAborted = rows[i + 1]?.fault === 'x' || rows[i + 1]?.fault === 'h';
    const y = getArrowY(i);
    return [
      ...(row.isInTransaction && i < doneCount
        ? toBar(grid, `transaction ${i}`, 'database', y, y + (isAborted ? 3 : pitch), 'accent')
        : []),
      {
        type: 'group',
        key: ids[i]!,
        sharedId: ids[i]!,
        className: isLive && i === doneCount - 1 ? 'row latest' : 'row',
        parts: layOutRow(grid, row, i),
      },
    ];
  });
}

export function layOutRun(view: SequenceView, options: Options): Scene {
  const { lanes, rows, bands, doneCount } = view;
  const pitch = getPitch(view, options.height);
  const getTop = (row: number) => HEADER_HEIGHT + row * pitch;
  const getArrowY = (row: number) => getTop(row) + Math.min(pitch - 3, pitch / 2 + 7);
  const getX = (id: LaneId) => {
    const index = lanes.findIndex((lane) => lane.id === id);
    return (index + 0.5) / lanes.length + (lanes.length === 5 ? CROWDED_SHIFTS[index]! : 0);
  };
  const grid = { ...view, ...options, pitch, getX, getTop, getArrowY };
  const ids = listIds(rows);
  const strip = { type: 'area', kind: 'plain', x: 0, width: '100%' } as const;
  const current = {
    ...strip,
    key: 'current',
    sharedId: 'current step',
    className: 'current',
    colour: 'active-wash',
    y: getTop(doneCount - 1),
    height: pitch - 1,
  };
  return [
    ...bands.map(({ start, end }) => ({
      ...strip,
      key: `attempt ${start}`,
      y: getTop(start),
      height: (end - start) * pitch - 1.5,
    })),
    ...(options.isLive && doneCount > 0 ? [current] : []),
    ...lanes.map(({ id }): Scene[number] => {
      const x = toPercent(getX(id));
      return {
        type: 'line',
        key: id,
        kind: 'rule',
        colour: 'edge',
        from: { x, y: HEADER_HEIGHT - 5 },
        to: { x, y: options.height },
      };
    }),
    ...layOutAttempts(grid, ids),
    ...layOutRows(grid, ids),
  ];
}
