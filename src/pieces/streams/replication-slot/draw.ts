import { range } from 'd3-array';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  inside,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  card,
  type Drawing,
  label,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawDiskChart, drawLagChart } from './draw-charts.ts';
import {
  DISK_FILES,
  FILE_MB,
  getLagMb,
  LAST_FILE,
  TIMEOUT_MINUTES,
  type WalState,
} from './engine.ts';

const SHELF_HEIGHT = 48;
const SHELF_GAP = 36;
const MARKER: Size = [48, 26];
const MACHINE: Size = [36, 36];
const WRITE_HEIGHT = 6;

function layOut(canvas: Canvas) {
  const row = rows(inset(canvas, 8, 0), {
    header: 38,
    usage: 24,
    files: '1fr',
    consumer: 56,
    chart: 186,
  });
  const perShelf = canvas.pick(LAST_FILE, 10);
  const shelves = rows(row.files, [SHELF_HEIGHT, SHELF_HEIGHT], SHELF_GAP);
  const places = shelves.flatMap((shelf) => columns(shelf, perShelf));
  const placeFile = (file: number): Box => places[file - 1]!;
  const placeMarker = (file: number): Box => beside(placeFile(file), 'bottom', MARKER, 4);
  return { ...row, perShelf, placeFile, placeMarker };
}
type Boxes = ReturnType<typeof layOut>;

/** Outlines the places of the files that the disk can hold. */
function drawDisk(
  canvas: Canvas,
  { usage, perShelf, placeFile }: Boxes,
  { disk }: WalState,
): Drawing {
  const { oldest, newest, slot, hasCrashed } = disk;
  const style = { paint: hasCrashed ? 'bad' : 'plain', isBold: true, anchor: 'start' } as const;
  const outlines = range(1, LAST_FILE, perShelf).flatMap((start) => {
    const files = range(
      Math.max(oldest, start),
      Math.min(oldest + DISK_FILES, start + perShelf, LAST_FILE + 1),
    );
    return files.length > 0
      ? rectangle(enclose(...files.map(placeFile)), { ...style, id: `disk ${start}` })
      : [];
  });
  const title = `Disk: ${newest - oldest + 1} of ${DISK_FILES} files`;
  const lastX = xRange(usage)[1] - canvas.measure(title, style);
  // The note between the shelves stays clear of the slot's marker.
  const note = cell(usage, beside(placeFile(perShelf + 1), 'top', [0, 20]));
  const isMarkerLeft = (slot ?? oldest) <= perShelf / 2;
  return [
    outlines,
    outlines.length > 1 &&
      label(note, 'Same disk, continued', { ...style, anchor: isMarkerLeft ? 'end' : 'start' }),
    label(canvas.pick(cell(Math.min(placeFile(oldest).x, lastX), usage), usage), title, {
      ...style,
      id: 'usage',
    }),
  ];
}

function drawFiles(
  { placeFile }: Boxes,
  { disk: { oldest, newest, hasCrashed } }: WalState,
): Drawing {
  const drawFile = (file: number, style: Style): Drawing =>
    card(inset(placeFile(file), 3, 7), `${file}`, { ...style, from: 'database' });
  return [
    range(1, newest + 1).map((file) =>
      drawFile(file, {
        paint: file < oldest ? 'soft' : 'data',
        isDashed: file < oldest,
        id: `file ${file}`,
      }),
    ),
    hasCrashed && drawFile(newest + 1, { paint: 'failed', isBold: true, id: 'refused' }),
  ];
}

/** Draws the almost empty files of an idle database, and colours those that count as lag. */
function drawIdleFiles({ placeFile, placeMarker }: Boxes, state: WalState): Drawing {
  const { oldest, newest, slot } = state.disk;
  const lagPaint = state.isConsuming ? 'active' : 'bad';
  const files = range(1, newest + 1).map((file) => {
    const box = inset(placeFile(file), 3, 2);
    const drawFile = (paint: Paint): Drawing =>
      card(box, `${file}`, {
        paint,
        isDashed: file < oldest,
        id: `file ${file}`,
        from: 'database',
      });
    if (file < oldest) return drawFile('soft');
    if (file === newest) return drawFile('plain');
    return [
      drawFile(file >= slot! ? lagPaint : 'plain'),
      rectangle(inside(box, 'bottom', [box.width, WRITE_HEIGHT]), {
        paint: 'dark',
        id: `write ${file}`,
        from: 'database',
      }),
    ];
  });
  return [
    files,
    label(anchor(placeMarker(slot!), 'right', 8), bold(`lag: ${getLagMb(state)} MB`), {
      paint: slot === newest ? 'plain' : lagPaint,
      anchor: 'start',
      id: 'lag',
    }),
  ];
}

function drawConsumer(
  canvas: Canvas,
  { consumer, placeMarker }: Boxes,
  { config, disk: { slot }, isConsuming }: WalState,
): Drawing {
  const paint = isConsuming ? 'plain' : 'bad';
  const marker = placeMarker(slot ?? 1);
  const box = boxAt(cell(canvas.pick(marker, placeMarker(1)), consumer), MACHINE);
  const rule = 'This file and all later files must be kept.';
  const ruleAt = anchor(marker, 'right', 8);
  const isFlipped = !canvas.isNarrow && ruleAt[0] + canvas.measure(rule) > canvas.width;
  const activity = isConsuming ? 'reads' : 'stopped at';
  const status = slot === null ? 'its slot is lost' : `${activity} file ${slot}`;
  return [
    machine(box, '', { paint, id: 'consumer' }),
    label(
      anchor(box, isFlipped ? 'left' : 'right', 4),
      bold(`${config.isIdle ? 'Standby' : 'Consumer'}: ${status}`),
      { anchor: isFlipped ? 'end' : 'start', paint, id: 'status' },
    ),
    slot !== null && [
      !canvas.isNarrow &&
        !isFlipped &&
        !config.isIdle &&
        label(ruleAt, rule, { anchor: 'start', id: 'rule' }),
      card(marker, '↑ Slot', { paint: 'active', isBold: true, id: 'slot' }),
    ],
  ];
}

function drawDatabase(area: Box, { config, disk: { hasCrashed } }: WalState): Drawing {
  const { text, database } = columns(area, { text: '1fr', database: MACHINE[0] }, 4);
  const activity = config.isIdle
    ? `closes a ${FILE_MB} MB file every ${TIMEOUT_MINUTES} minutes`
    : `writes files of ${FILE_MB} MB`;
  const status = hasCrashed ? bold('PANIC: No space left on device', 'bad') : activity;
  return [
    label(text, [bold('Write-ahead log (WAL)'), ''], { anchor: 'start' }),
    label(text, [bold('PostgreSQL', 'plain'), status], { anchor: 'end', paint: 'soft' }),
    machine(database, '', { paint: hasCrashed ? 'bad' : 'plain', id: 'database' }),
  ];
}

export function drawWal(canvas: Canvas, state: WalState): Drawing {
  const boxes = layOut(canvas);
  return [
    drawDatabase(boxes.header, state),
    state.config.isIdle
      ? [drawIdleFiles(boxes, state), drawLagChart(boxes.chart, state)]
      : [
          drawDisk(canvas, boxes, state),
          drawFiles(boxes, state),
          drawDiskChart(canvas, boxes.chart, state),
        ],
    drawConsumer(canvas, boxes, state),
  ];
}
