import { range } from 'd3-array';
import type { FrameOf } from '#core/engine.ts';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  group,
  label,
  line,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { type Crdt, type CrdtType, formatValue, NAMES } from './crdt.ts';
import type { counterEngine } from './engine.ts';

export type Frames = readonly FrameOf<typeof counterEngine>[];

/** One state in the history of a replica. */
interface Card {
  readonly id: string;
  readonly lane: number;
  readonly column: number;
  readonly crdt: Crdt;
  /** Sign of the update that led to this state. */
  readonly sign?: string;
  /** Card that was updated, or else the one that was received. */
  readonly source?: Card;
}

const OWNER_PAINTS = ['a', 'b', 'c'] as const;
const CARD: Size = [82, 52];
const SIGN: Size = [17, 18];
const BRICK: Size = [13, 5];
const BRICK_PITCH = 7.5;

/** Returns the look of a replica's add, or of a decrement or cancelled tag. */
export function getOwnerLook(owner: number, isRemoved = false): Style {
  const paint = OWNER_PAINTS[owner]!;
  return isRemoved ? { paint, isDashed: true } : { paint: `solid-${paint}` };
}

/** Places each state right of those that it depends on, and within the last `columns` columns. */
function listCards(frames: Frames, columns: number): readonly Card[] {
  const cards: Card[] = frames[0]!.state.replicas.map(({ crdt }, lane) => ({
    id: `start ${lane}`,
    lane,
    column: 0,
    crdt,
  }));
  const getLatest = (lane: number) => cards.findLast((card) => card.lane === lane)!;
  let sent: Card | undefined;
  for (const { index, action, state } of frames) {
    if (!action) continue;
    if (action.type === 'send') sent = getLatest(action.from);
    const isUpdate = action.type === 'add' || action.type === 'remove';
    const lane = isUpdate ? action.replica : state.lastMessage!.to;
    const source = isUpdate ? getLatest(lane) : sent!;
    const column =
      1 + Math.max(getLatest(lane).column, source.column, getFirstColumn(cards, columns));
    const sign = { add: '+', remove: '−', send: '', repeat: '' }[action.type];
    cards.push({
      id: `state ${index}`,
      lane,
      column,
      crdt: state.replicas[lane]!.crdt,
      sign,
      source,
    });
  }
  return cards;
}

const getFirstColumn = (cards: readonly Card[], columns: number): number =>
  Math.max(0, ...cards.map(({ column }) => column - columns + 1));

function drawTags(box: Box, crdt: Crdt, hasText: boolean): Drawing {
  const { value, tags } = rows(inset(box, 3, 4), { value: '1fr', tags: 20 });
  return [
    hasText && label(value, bold(formatValue('or-set', crdt))),
    columns(tags, NAMES.length, 2).map((tag, owner) => {
      const adds = crdt.adds[owner]!;
      return (
        adds > 0 &&
        card(
          tag,
          bold(hasText ? `${NAMES[owner]}${adds}` : ''),
          getOwnerLook(owner, adds === crdt.removes[owner]),
        )
      );
    }),
  ];
}

function drawContent(box: Box, type: CrdtType, crdt: Crdt, { hasText = true } = {}): Drawing {
  if (type === 'or-set') return drawTags(box, crdt, hasText);
  const { entries, value } = columns(inset(box, 4, 0), { entries: 50, value: '1fr' });
  return [
    hasText && label(value, bold(formatValue(type, crdt)), { isLarge: true }),
    columns(entries, NAMES.length).map((column, owner) => {
      const base = anchor(centre(column), 'bottom', type === 'g-counter' ? 8 : -7);
      return [
        hasText && label(anchor(column, 'bottom', -9), NAMES[owner]!, { paint: 'soft' }),
        range(-crdt.removes[owner]!, crdt.adds[owner]!).map((level) =>
          rectangle(
            boxAt(anchor(base, 'top', (level + 0.5) * BRICK_PITCH), BRICK),
            getOwnerLook(owner, level < 0),
          ),
        ),
      ];
    }),
  ];
}

function drawMessage(from: Box, to: Box, style: Style): Drawing {
  const isDown = to.y > from.y;
  const shift = isDown ? 12 : -12;
  const isAdjacent = to.x - from.x < 2 * from.width;
  const end = isAdjacent
    ? anchor(anchor(to, 'left', 1), 'top', shift)
    : anchor(to, isDown ? 'top' : 'bottom', 1);
  return arrow(anchor(anchor(from, 'right'), 'bottom', shift), end, style);
}

function drawCard(
  box: Box,
  type: CrdtType,
  { id, lane, crdt, source, sign }: Card,
  isCurrent: boolean,
): Drawing {
  const isMerge = source !== undefined && !sign;
  const isMerging = isMerge && isCurrent;
  return [
    // The sender's entries travel to the receiver, where the merged state then covers them.
    isMerge &&
      group(
        [
          rectangle(box, { outline: 'soft' }),
          drawContent(box, type, source.crdt, { hasText: false }),
        ],
        { id: `sent ${id}`, from: source.id, enters: isMerging ? 'first' : undefined },
      ),
    group(
      [
        rectangle(box, isCurrent ? { paint: 'current' } : { outline: 'soft' }),
        !!sign && card(beside(box, 'left', SIGN, 1), bold(sign), getOwnerLook(lane)),
        drawContent(box, type, crdt),
      ],
      isMerging ? { id, enters: 'second' } : { id, from: source?.id },
    ),
  ];
}

/** Draws the recent states of each replica, and the messages between them. */
export function drawLanes({ pick }: Canvas, area: Box, frames: Frames): Drawing {
  const { type } = frames[0]!.state.config;
  const count = pick(6, 3);
  const cards = listCards(frames, count);
  const first = getFirstColumn(cards, count);
  const { names, history } = columns(inset(area, 1), { names: 28, history: '1fr' });
  const slots = columns(history, count);
  const lanes = rows(history, NAMES.length, pick(14, 4));
  const place = ({ column, lane }: Card): Box =>
    inside(cell(slots[Math.max(0, column - first)]!, lanes[lane]!), 'right', CARD);
  const shown = cards.filter(
    (each) => each.column >= first || each === cards.findLast(({ lane }) => lane === each.lane),
  );
  const current = frames.length > 1 ? cards.at(-1) : undefined;
  return [
    lanes.map((lane, i) => {
      const { head, name } = rows(cell(names, lane), { head: '1fr', name: 13 });
      return [
        line(anchor(lane, 'left'), anchor(lane, 'right'), { paint: 'soft' }),
        machine(head, ''),
        label(name, bold(NAMES[i]!, OWNER_PAINTS[i])),
      ];
    }),
    shown.map((each) => {
      const { id, source, sign, column } = each;
      if (!source || sign || column <= first || !shown.includes(source)) return null;
      const style: Style =
        each === current ? { paint: 'active', thickness: 3 } : { thickness: 1.5 };
      return group(drawMessage(place(source), place(each), style), { id: `message ${id}` });
    }),
    shown.map((each) => drawCard(place(each), type, each, each === current)),
  ];
}
