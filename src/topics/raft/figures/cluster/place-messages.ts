import { measureText } from '#drawing/text-width.ts';
import type { MessageView } from './cluster-view.ts';
import { findCrossing, getPointOn, listCuts, type Point, RINGS, type Ring } from './ring.ts';

/** Messages of one frame, oldest first, and each server's side of the partition. */
export interface Traffic<Action = unknown> {
  readonly messages: readonly MessageView<Action>[];
  readonly isPartitioned: readonly boolean[];
  /** Whether time passed before the step's event. */
  readonly isClockStep?: boolean;
}

/** Phones and slides have the `compact` layout, whose cards have one line. */
type Layout = 'wide' | 'compact';
const LAYOUTS = ['wide', 'compact'] as const;

interface Spot<Action = unknown> extends Point {
  readonly message: MessageView<Action>;
  /** Part of the link that lies behind the message. */
  readonly fraction: number;
}

export interface PlacedMessage<Action = unknown> extends Spot<Action> {
  /** Whether there is room for the card. Otherwise the message is a dot. */
  readonly isCard: Readonly<Record<Layout, boolean>>;
  /** Number of later messages on the same link that are not drawn. */
  readonly hidden: number;
  /** Whether this step sent the message, after an arrival or a timeout that is shown first. */
  readonly isDelayed: boolean;
}

/** Sizes in CSS pixels, with text of 12 px. Servers and dots count as squares. */
const COMPACT_WIDTH = 258;
const SERVER_SIZE = { wide: 54, compact: 40 };
const DOT_SIZE = 22;
const FONT_SIZE = 12;
/** Overlap that rounded corners and margins absorb, in square pixels. */
const TOLERATED_AREA = 30;
const MAX_PER_LINK = 2;
/** Possible positions on a link, from 0.24 to 0.76. */
const FRACTIONS = Array.from({ length: 27 }, (_, i) => (24 + 2 * i) / 100);

interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

function createBox(ring: Ring, layout: Layout, at: Point, width: number, height = width): Box {
  const scale = layout === 'wide' ? ring.width : COMPACT_WIDTH;
  return { x: at.x * scale, y: (at.y * scale) / ring.aspect, width, height };
}

const isBlocked = ({ obstacle }: MessageView): boolean =>
  obstacle === 'crash' || obstacle === 'partition';

const needsCard = ({ isRoutine, obstacle }: MessageView): boolean => !isRoutine && !obstacle;

function getBox(ring: Ring, layout: Layout, spot: Spot, isCard = needsCard(spot.message)): Box {
  if (!isCard) return createBox(ring, layout, spot, DOT_SIZE);
  const { title, payload, brief } = spot.message;
  const lines = layout === 'wide' && payload ? [title, payload.text] : [brief];
  const width =
    Math.max(...lines.map((line) => measureText(line, FONT_SIZE, { isBold: true }))) + 12;
  return createBox(ring, layout, spot, width, 5 + 18 * lines.length);
}

function measureOverlap(box: Box, others: readonly Box[]): number {
  let area = 0;
  for (const other of others) {
    const width = (box.width + other.width) / 2 - Math.abs(box.x - other.x);
    const height = (box.height + other.height) / 2 - Math.abs(box.y - other.y);
    if (width > 0 && height > 0) area += width * height;
  }
  return area;
}

const listServerBoxes = (ring: Ring, layout: Layout): readonly Box[] =>
  ring.seats.map((seat) => createBox(ring, layout, seat, SERVER_SIZE[layout]));

function createSpot<Action>(
  { seats }: Ring,
  message: MessageView<Action>,
  fraction: number,
): Spot<Action> {
  return { message, fraction, ...getPointOn([seats[message.from]!, seats[message.to]!], fraction) };
}

/** Costs of a position, relative to one square pixel of overlap between cards. */
const COST = { perLinkLength: 200, perOverlapOfDots: 40 };

/** Finds the position from `least` on that overlaps the least, and is nearest to `wanted`. */
function findSpot<Action>(
  ring: Ring,
  message: MessageView<Action>,
  { wanted, least }: { wanted: number; least: number },
  others: readonly Spot[],
): Spot<Action> {
  const listBoxes = (layout: Layout, isCard?: false): readonly Box[] => [
    ...listServerBoxes(ring, layout),
    ...others.map((other) => getBox(ring, layout, other, isCard)),
  ];
  const [wide, compact] = LAYOUTS.map((layout) => listBoxes(layout));
  const dots = listBoxes('compact', false);
  const spots = FRACTIONS.filter((each) => each >= least).map((each) =>
    createSpot(ring, message, each),
  );
  const costs = spots.map(
    (spot) =>
      measureOverlap(getBox(ring, 'wide', spot), wide!) +
      measureOverlap(getBox(ring, 'compact', spot), compact!) +
      measureOverlap(getBox(ring, 'compact', spot, false), dots) * COST.perOverlapOfDots +
      Math.abs(spot.fraction - wanted) * COST.perLinkLength,
  );
  return spots[costs.indexOf(Math.min(...costs))]!;
}

/** Returns the position of a message that cannot arrive: at the partition, or before its receiver. */
function findBlockedFraction(ring: Ring, traffic: Traffic, message: MessageView): number {
  if (message.obstacle === 'crash') return 0.7;
  const cuts = listCuts(ring, traffic.isPartitioned);
  return findCrossing([ring.seats[message.from]!, ring.seats[message.to]!], cuts) ?? 0.5;
}

/** Turns dots into cards, in the given order, wherever the card covers nothing. */
function selectCards(ring: Ring, layout: Layout, spots: readonly Spot[]): ReadonlySet<Spot> {
  const cards = new Set<Spot>();
  for (const spot of spots.filter(({ message }) => needsCard(message))) {
    const others = spots
      .filter((other) => other !== spot)
      .map((other) => getBox(ring, layout, other, cards.has(other)));
    const taken = [...listServerBoxes(ring, layout), ...others];
    if (measureOverlap(getBox(ring, layout, spot), taken) <= TOLERATED_AREA) cards.add(spot);
  }
  return cards;
}

/** Returns the messages that are drawn, each with the number of others that it stands for. */
function limitPerLink<Action>(
  messages: readonly MessageView<Action>[],
): ReadonlyMap<MessageView<Action>, number> {
  const drawn = new Map<MessageView<Action>, number>();
  for (const message of messages) {
    const earlier = [...drawn.keys()].filter(
      ({ from, to }) => from === message.from && to === message.to,
    );
    const last = earlier.at(-1)!;
    if (earlier.length < (isBlocked(message) ? 1 : MAX_PER_LINK)) drawn.set(message, 0);
    else drawn.set(last, drawn.get(last)! + 1);
  }
  return drawn;
}

/** Places a frame's messages. One that waits stays where it was, and none moves backwards. */
function placeFrame<Action>(
  traffic: Traffic<Action>,
  previous: readonly PlacedMessage[],
): readonly PlacedMessage<Action>[] {
  const ring = RINGS[traffic.isPartitioned.length]!;
  const drawn = limitPerLink(traffic.messages);
  const before = new Map(previous.map((spot) => [spot.message.id, spot]));
  const spots = new Map<MessageView, Spot<Action>>();
  for (const message of drawn.keys()) {
    const fraction = isBlocked(message)
      ? findBlockedFraction(ring, traffic, message)
      : before.get(message.id)?.fraction;
    if (fraction !== undefined) spots.set(message, createSpot(ring, message, fraction));
  }
  // Links between neighbours are the shortest, so their cards have the least choice.
  const getSpan = ({ from, to }: MessageView): number =>
    Math.min(Math.abs(from - to), ring.seats.length - Math.abs(from - to));
  for (const message of [...drawn.keys()].toSorted((a, b) => getSpan(a) - getSpan(b))) {
    const former = before.get(message.id);
    const isOnItsWay = former !== undefined && !former.message.obstacle && !message.obstacle;
    if (isBlocked(message) || (former && message.obstacle === 'loss')) continue;
    if (isOnItsWay && message.progress === former.message.progress) continue;
    spots.delete(message);
    const wanted = 0.34 + 0.36 * (message.progress ?? 0.5);
    const least = isOnItsWay ? former.fraction : 0;
    spots.set(message, findSpot(ring, message, { wanted, least }, [...spots.values()]));
  }
  const all = [...drawn.keys()].map((message) => spots.get(message)!);
  const isNew = ({ message }: Spot): boolean => !before.has(message.id);
  const byPriority = all.toSorted((a, b) => Number(isNew(b)) - Number(isNew(a)));
  const [wide, compact] = LAYOUTS.map((layout) => selectCards(ring, layout, byPriority));
  const arrived = previous.filter(
    ({ message }) => !message.obstacle && !traffic.messages.some(({ id }) => id === message.id),
  );
  return all.map((spot) => ({
    ...spot,
    isCard: { wide: wide!.has(spot), compact: compact!.has(spot) },
    hidden: drawn.get(spot.message)!,
    isDelayed:
      isNew(spot) &&
      (traffic.isClockStep || arrived.some(({ message }) => message.to === spot.message.from)),
  }));
}

/**
 * Creates the function that places the messages of any frame of one branch. Positions depend on
 * the frames since the network was last idle, and not on the order in which frames are visited.
 */
export function createPlacer<Frame, Action>(
  frames: readonly Frame[],
  getTraffic: (frames: readonly Frame[], index: number) => Traffic<Action>,
): (index: number) => readonly PlacedMessage<Action>[] {
  const placed = new Map<number, readonly PlacedMessage<Action>[]>();
  const isIdle = ({ messages }: Traffic): boolean => messages.every(isBlocked);
  return (index) => {
    const missing: (readonly [number, Traffic<Action>])[] = [];
    for (let i = index; i >= 0 && !placed.has(i); i -= 1) {
      const traffic = getTraffic(frames, i);
      missing.unshift([i, traffic]);
      if (isIdle(traffic)) break;
    }
    for (const [i, traffic] of missing)
      placed.set(i, placeFrame(traffic, isIdle(traffic) ? [] : (placed.get(i - 1) ?? [])));
    return placed.get(index)!;
  };
}
