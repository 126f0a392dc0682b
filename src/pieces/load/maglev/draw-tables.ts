import { range } from 'd3-array';
import { formatCount } from '#core/format.ts';
import { type Box, cell, centre, columns, inset, type Place, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { buildTable, listMoves, NAMES, PERMUTATIONS, type TrackingState } from './engine.ts';
import { getPreference, type Table } from './model.ts';

export const PAINTS = ['a', 'd', 'b'] as const;
export const HEADING = { anchor: 'start', isBold: true } as const;
const NOTE = { anchor: 'start', paint: 'soft' } as const;
const NUMBERED_SLOTS = 7;
/** A larger table has a stroke for each slot. */
const MAX_LETTERED_SLOTS = 23;

export const drawServer = (place: Place, { live }: TrackingState, server: number): Drawing =>
  machine(place, NAMES[server]!, { paint: live.includes(server) ? PAINTS[server]! : 'soft' });

function drawWishes(area: Box, state: TrackingState, server: number): Drawing {
  if (!state.live.includes(server)) return label(area, 'has failed, and takes no turns', NOTE);
  const { size } = state.config;
  const { slots, positions } = buildTable(state);
  return columns(area, NUMBERED_SLOTS, 4).map((box, rank) => {
    const slot = getPreference(PERMUTATIONS[size][server]!, rank, size);
    const isTried = rank < positions[server]!;
    const isOwn = slots[slot] === server;
    const unclaimed = isTried ? 'soft' : 'sheet';
    return card(box, `${slot}`, {
      paint: isOwn ? PAINTS[server]! : unclaimed,
      isBold: isOwn,
      isDashed: isTried && !isOwn,
      id: `wish ${server} ${slot}`,
    });
  });
}

export function drawPreferences(canvas: Canvas, area: Box, state: TrackingState): Drawing {
  const row = rows(area, { title: 18, note: canvas.pick(23, 2), lists: canvas.pick(110, 69) });
  const { names, wishes } = columns(area, { names: 32, wishes: 270 }, 10);
  const note =
    state.config.size > NUMBERED_SLOTS
      ? 'The first slots that each server prefers'
      : 'Slots, in each server’s order of preference';
  return [
    label(
      row.title,
      canvas.pick(
        '1. Servers take turns to claim a free slot',
        '1. In turn, each server claims its next preferred slot',
      ),
      HEADING,
    ),
    !canvas.isNarrow && label(cell(wishes, row.note), note, NOTE),
    rows(row.lists, NAMES.length, canvas.pick(10, 3)).map((list, server) => [
      canvas.isNarrow
        ? label(cell(names, list), bold(`${NAMES[server]}:`, PAINTS[server]))
        : drawServer(cell(names, list), state, server),
      drawWishes(cell(wishes, list), state, server),
    ]),
  ];
}

function drawSlots(area: Box, { slots }: Table, name: string): Drawing {
  const boxes = columns(area, slots.length);
  if (slots.length > MAX_LETTERED_SLOTS)
    return [
      rectangle(area, { paint: 'sheet' }),
      rows(area, NAMES.length).map(({ y, height }, server) => {
        const own = boxes.filter((_, slot) => slots[slot] === server);
        const strokes = own.map((box) => `M${centre(box)[0].toFixed(1)} ${y}v${height}`);
        return curve(strokes.join(''), { paint: PAINTS[server] });
      }),
    ];
  return slots.map((server, slot) => {
    const box = inset(boxes[slot]!, 0.04 * boxes[slot]!.width, 0);
    if (server === null) return rectangle(box, { paint: 'well' });
    return card(box, NAMES[server]!, {
      paint: PAINTS[server],
      id: `${name} ${server} ${slot}`,
      from: `wish ${server} ${slot}`,
    });
  });
}

export function drawTables(canvas: Canvas, area: Box, state: TrackingState): Drawing {
  const { liveBefore, live } = state;
  const { size } = state.config;
  const height = canvas.pick(30, 21);
  const row = rows(area, {
    title: 18,
    numbers: canvas.pick(23, 16),
    before: height,
    moves: height - 4,
    after: height,
    note: height,
  });
  const { table } = columns(area, { names: 50, table: '1fr' });
  const slots = columns(table, size);
  const numbered = range(NUMBERED_SLOTS).map((i) => i * Math.floor(size / NUMBERED_SLOTS));
  const moves = listMoves(state);
  const extra = moves.filter(({ isExtra }) => isExtra);
  return [
    label(
      row.title,
      `2. The lookup table ${liveBefore ? 'is filled again' : 'names a server for each slot'}`,
      HEADING,
    ),
    label(row.numbers, 'Slot', NOTE),
    numbered.map((slot) =>
      label(centre(cell(slots[slot]!, row.numbers)), `${slot}`, { paint: 'soft' }),
    ),
    label(row.before, liveBefore ? 'Before' : 'Server', NOTE),
    drawSlots(cell(table, row.before), buildTable(state, liveBefore ?? live), 'before'),
    liveBefore && [
      label(row.after, 'After', NOTE),
      drawSlots(cell(table, row.after), buildTable(state), 'after'),
      (size > MAX_LETTERED_SLOTS ? extra : moves).map(({ slot, isExtra }) =>
        arrow(cell(slots[slot]!, row.before), cell(slots[slot]!, row.after), {
          paint: isExtra ? 'bad' : 'soft',
          isBold: isExtra,
        }),
      ),
      label(
        cell(table, row.note),
        `${formatCount(moves.length - extra.length, 'slot')} must move.`,
        NOTE,
      ),
      extra.length > 0 &&
        label(
          row.note,
          extra.length === 1
            ? `Slot ${extra[0]!.slot} moves too.`
            : `${extra.length} others move too.`,
          { anchor: 'end', paint: 'bad', isBold: true },
        ),
    ],
  ];
}
