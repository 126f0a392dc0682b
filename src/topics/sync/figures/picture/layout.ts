import { toPercent } from '#drawing/percent.ts';
import { type Box, cell, columns, enclose, inset, rows } from '#drawing/sketch/boxes.ts';
import type { ClientId, SyncConfig } from '../../engine/types.ts';

/** Boxes of the picture. `x` and `width` are percentages of its width, and the others CSS pixels. */

export interface PhoneLayout {
  readonly frame: Box;
  readonly seats: Box;
  readonly bookButton: Box;
  readonly pending: Box;
  /** Absent in the narrow layout, which shows only the phone's cursor. */
  readonly confirmed?: Box;
  /** Places of the oldest message to the server, and from it. */
  readonly up: Box;
  readonly down: Box;
  /** Direction of the server, in degrees clockwise from the right. */
  readonly serverAngle: number;
}

export interface Layout {
  readonly name: 'wide' | 'narrow';
  readonly height: number;
  readonly phones: readonly [PhoneLayout, PhoneLayout];
  readonly server: {
    readonly frame: Box;
    readonly seats: Box;
    readonly log: Box;
    /** Convex's sync workers and function runner; only in the variant `workers`. */
    readonly stages?: readonly [workers: Box, runner: Box];
  };
}

export const percent = (value: number): string => toPercent(value / 100);

export const getCentre = ({ x, width }: Box): string => percent(x + width / 2);

export const getRight = ({ x, width }: Box): string => percent(x + width);

export const toAttributes = ({ x, y, width, height }: Box): Record<keyof Box, string | number> => ({
  x: percent(x),
  y,
  width: percent(width),
  height,
});

const SEAT_COUNT = 4;
const SEAT_MARGIN = 0.15;
/** Room for the outline of a frame. */
const BORDER = 2;
/** Heights of lists of cards, and of one of Convex's stages. */
const SHORT_LIST = 37;
const LONG_LIST = 76;
const STAGE = 52;

/** Returns the part of a row of seats that the seats `first` to `last` take. */
export function getSeatBox(row: Box, first: number, last = first): Box {
  const seats = columns(row, SEAT_COUNT);
  return inset(enclose(seats[first]!, seats[last]!), SEAT_MARGIN, 0);
}

const createPicture = (height: number): Box => ({ x: 0, y: 0, width: 100, height });

/** Rows that the phones and the server share in the wide layout. */
const WIDE_TOP = { title: 58, seats: 44, gap: 6, bookButton: 32 } as const;

function layOutWidePhone(id: ClientId, frame: Box, lane: Box): PhoneLayout {
  const { seats, bookButton, pending, confirmed } = rows(inset(frame, 1.25, 0), {
    ...WIDE_TOP,
    pendingTitle: 30,
    pending: SHORT_LIST,
    confirmedTitle: 24,
    confirmed: LONG_LIST,
  });
  const { up, down } = rows(inset(lane, 0.6, 0), { above: 100, up: 36, between: 102, down: 36 });
  return { frame, seats, bookButton, pending, confirmed, up, down, serverAngle: 180 * id };
}

function layOutWideServer(frame: Box, hasStages: boolean): Layout['server'] {
  const { seats, body } = rows(inset(frame, 0.9, 0), {
    ...WIDE_TOP,
    margin: 6,
    body: '1fr',
    foot: 8,
  });
  if (!hasStages)
    return { frame, seats, log: rows(inset(body, 0.3, 0), { title: 24, log: '1fr' }).log };
  const { workers, runner, log } = rows(body, {
    workers: STAGE,
    gap: 3,
    runner: STAGE,
    logTitle: 19,
    log: SHORT_LIST,
  });
  return { frame, seats, log: inset(log, 0.3, 0), stages: [workers, runner] };
}

/** Puts the server between the phones. */
function layOutWide(hasStages: boolean): Layout {
  const picture = createPicture(319);
  const column = columns(inset(picture, 0, BORDER), {
    left: 25,
    leftLane: '1fr',
    server: 23,
    rightLane: '1fr',
    right: 25,
  });
  return {
    name: 'wide',
    height: picture.height,
    phones: [
      layOutWidePhone(0, column.left, column.leftLane),
      layOutWidePhone(1, column.right, column.rightLane),
    ],
    server: layOutWideServer(column.server, hasStages),
  };
}

const NARROW_PADDING = 1.6;

function layOutNarrowPhone(frame: Box, lanes: Box): PhoneLayout {
  const { seats, bookButton, pending } = rows(inset(frame, NARROW_PADDING, 0), {
    title: 42,
    seats: 40,
    gap: 4,
    bookButton: 29,
    pendingTitle: 23,
    pending: SHORT_LIST,
  });
  const { up, down } = columns(inset(cell(frame, lanes), 0.4, 5), {
    up: '1fr',
    gap: 0.8,
    down: '1fr',
  });
  return { frame, seats, bookButton, pending, up, down, serverAngle: 90 };
}

function layOutNarrowServer(frame: Box, hasStages: boolean): Layout['server'] {
  const { left, right } = columns(inset(frame, NARROW_PADDING, 0), {
    left: 46,
    gap: 4.2,
    right: 46,
  });
  const { seats } = rows(left, { title: 22, seats: 38 });
  const { log, stage } = rows(right, { title: 19, log: LONG_LIST, gap: 5, stage: STAGE });
  const server = { frame, seats, log: inset(log, 0.8, 0) };
  return hasStages ? { ...server, stages: [cell(left, stage), stage] } : server;
}

/** Puts the server below the phones. */
function layOutNarrow(hasStages: boolean): Layout {
  const picture = createPicture(hasStages ? 383 : 324);
  const row = rows(picture, { border: BORDER, phones: 180, lanes: 45, server: '1fr' });
  const [left, right] = columns(row.phones, ['1fr', '1fr'], NARROW_PADDING);
  return {
    name: 'narrow',
    height: picture.height,
    phones: [layOutNarrowPhone(left, row.lanes), layOutNarrowPhone(right, row.lanes)],
    server: layOutNarrowServer(row.server, hasStages),
  };
}

const PLAIN = [layOutWide(false), layOutNarrow(false)] as const;
const WITH_STAGES = [layOutWide(true), layOutNarrow(true)] as const;

export const getLayouts = ({ variant }: SyncConfig): readonly [wide: Layout, narrow: Layout] =>
  variant === 'workers' ? WITH_STAGES : PLAIN;
