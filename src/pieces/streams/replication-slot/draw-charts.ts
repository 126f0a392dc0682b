import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { axis } from '#drawing/sketch/axis.ts';
import {
  anchor,
  type Box,
  cell,
  columns,
  enclose,
  inset,
  type Point,
  rows,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { curve, type Drawing, label, line, rectangle, type Style } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  CAP_FILES,
  DISK_FILES,
  FILE_MB,
  IDLE_TIMEOUTS,
  LAST_FILE,
  TIMEOUT_MINUTES,
  type WalState,
} from './engine.ts';

const TITLE_HEIGHT = 28;
/** Width of a confirmed lag, in minutes. A real standby confirms much sooner. */
const TOOTH_MINUTES = 1;
const MIN_TOP_FILES = 3;
const PAINTS = { pending: 'active', confirmed: 'data', stalled: 'bad' } as const;
const CAPPED = { paint: 'accent', isBold: true, anchor: 'start' } as const;

/** Draws the slot's lag over time, with a bar for each timeout that ends at the confirmation. */
export function drawLagChart(area: Box, { lags }: WalState): Drawing {
  const row = rows(area, { title: TITLE_HEIGHT, plot: '1fr', ticks: 22, unit: 20 });
  const { plot } = columns(row.plot, { zero: 26, plot: '1fr' });
  const topFiles = Math.max(MIN_TOP_FILES, ...lags.map(({ files }) => files)) + 0.5;
  const endMinutes = (IDLE_TIMEOUTS + 1) * TIMEOUT_MINUTES;
  const toX = scaleLinear([0, endMinutes], xRange(plot));
  const toY = scaleLinear([topFiles, 0], yRange(plot));
  const isSawtooth =
    lags[0]?.status === 'confirmed' && lags.every(({ files }, i) => i > 2 || files === 1);
  return [
    label(row.title, bold('Lag of the slot, in MB'), { anchor: 'start' }),
    isSawtooth &&
      label(anchor([toX(TIMEOUT_MINUTES), toY(1)], 'top', TITLE_HEIGHT), 'confirmed: back to 0', {
        anchor: 'start',
        paint: 'soft',
      }),
    axis(toX, plot, 'bottom', { ticks: range(TIMEOUT_MINUTES, endMinutes, TIMEOUT_MINUTES) }),
    label(anchor([toX(0), toY(0)], 'left', 8), '0', { anchor: 'end', paint: 'soft' }),
    label(cell(plot, row.unit), 'time in minutes', { paint: 'soft' }),
    lags.map(({ files, status }, i) => {
      const isStalled = status === 'stalled';
      const start = (i + 1) * TIMEOUT_MINUTES;
      const end = start + (isStalled ? TIMEOUT_MINUTES : TOOTH_MINUTES);
      const bar = enclose([toX(start), toY(files)], [toX(end), toY(0)]);
      return [
        rectangle(bar, { paint: PAINTS[status], id: `lag ${i}`, from: `file ${i + 1}` }),
        label(anchor(bar, 'top', 9), bold(`${files * FILE_MB}`, isStalled ? 'bad' : 'plain')),
      ];
    }),
  ];
}

/** Draws the number of files over time and, after a crash, what a cap would have done. */
export function drawDiskChart(
  canvas: Canvas,
  area: Box,
  { config, disk, capped }: WalState,
): Drawing {
  const { title, plot, unit } = rows(area, { title: TITLE_HEIGHT, plot: '1fr', unit: 26 });
  const toX = scaleLinear([0, LAST_FILE], xRange(plot));
  const toY = scaleLinear([DISK_FILES, 0], yRange(plot));
  const locate = (index: number, count: number): Point => [toX(index), toY(count)];
  const drawLevel = (count: number, style: Style): Drawing =>
    line(locate(0, count), locate(LAST_FILE, count), style);
  return [
    label(title, bold('Files on the disk'), { anchor: 'start' }),
    label(title, `disk size: ${DISK_FILES * FILE_MB} MB`, { anchor: 'end', paint: 'bad' }),
    disk.counts.map((count, i) =>
      rectangle(inset(enclose(locate(i, count), locate(i + 1, 0)), 2, 0), { paint: 'data' }),
    ),
    drawLevel(DISK_FILES, { paint: 'bad' }),
    drawLevel(0, { paint: 'soft' }),
    label(unit, 'time →', { anchor: 'end', paint: 'soft' }),
    (config.hasCap || disk.hasCrashed) && [
      drawLevel(CAP_FILES, { paint: 'accent', isDashed: true }),
      label(locate(0, CAP_FILES - 1), `cap: ${CAP_FILES * FILE_MB} MB`, {
        anchor: 'start',
        paint: 'accent',
      }),
    ],
    disk.hasCrashed && [
      curve(
        capped.counts.flatMap((count, i) => [locate(i, count), locate(i + 1, count)]),
        CAPPED,
      ),
      label(
        locate(canvas.pick(disk.oldest - 1, 0), DISK_FILES - 2),
        ['With a cap of 96 MB,', 'the slot is lost instead.'],
        CAPPED,
      ),
    ],
  ];
}
