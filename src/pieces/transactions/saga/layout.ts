import { type Box, boxAt, cell, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { BEN, type SagaState, type Step } from './model.ts';

export const LANES = ['Ben', 'Stock', 'Payment', 'Shipping'] as const;
export const BEN_LANE = 0;
export const SERVICE_LANE: Readonly<Record<Step, number>> = { T1: 1, C1: 1, T2: 2, C2: 2, T3: 3 };
export const CARD_GAP = 4;
/** Number of steps for which the time axis has room. */
const SLOTS = { few: 6, many: 9 } as const;

/** Boxes of the picture. Time runs to the right in `strips` and `steps`, which a phone turns. */
export interface SagaLayout {
  /** Name and data of each lane. */
  readonly names: readonly Box[];
  readonly strips: readonly Box[];
  /** Card of each entry of the log. */
  readonly steps: readonly Box[];
  readonly timeNote: Box;
  readonly footer: Box;
}

export function layOutSaga(canvas: Canvas, { log, hasLock }: SagaState): SagaLayout {
  const { pick, turnBox } = canvas;
  const { chart, timeNote, footer } = rows(canvas, {
    top: pick(10, 0),
    chart: '1fr',
    timeNote: pick(30, 3),
    footer: 50,
  });
  const area = inset(turnBox(chart), 0, 1);
  const lanes = rows(area, LANES.length, pick(40, 14));
  const { names, time } = columns(area, { names: pick(76, 50), time: '1fr' });
  const { run } = columns(time, { before: pick(56, 24), run: '1fr', after: pick(42, 20) });
  const slots = columns(
    run,
    hasLock || log.length > SLOTS.few ? Math.max(SLOTS.many, log.length) : SLOTS.few,
    CARD_GAP,
  );
  const stripThickness = pick(30, 62);
  return {
    names: lanes.map((lane) => turnBox(cell(names, lane))),
    strips: lanes.map((lane) => boxAt(cell(time, lane), [time.width, stripThickness])),
    steps: log.map(({ customer, step }, i) =>
      cell(slots[i]!, lanes[customer === BEN ? BEN_LANE : SERVICE_LANE[step]]!),
    ),
    timeNote,
    footer,
  };
}
