import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  cell,
  centre,
  columns,
  enclose,
  inset,
  type Place,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { BEN_LANE, CARD_GAP, LANES, layOutSaga, type SagaLayout, SERVICE_LANE } from './layout.ts';
import {
  ANN,
  BEN,
  CUSTOMERS,
  type Entry,
  getPaid,
  getStock,
  isMoneyKept,
  isPending,
  isShipped,
  type Log,
  listOwn,
  type SagaState,
  STEP_NAMES,
} from './model.ts';

export function describeServices(log: Log, hasLock: boolean): readonly string[] {
  return [
    hasLock && isPending(log) ? 'pending' : `${getStock(log)} left`,
    `$${getPaid(log)} paid`,
    isShipped(log) ? 'shipped' : 'no parcel',
  ];
}

function getPaint({ customer, step, outcome }: Entry): Paint {
  if (outcome === 'failed' || outcome === 'timeout') return 'failed';
  if (outcome === 'refused') return 'bad';
  if (customer === BEN) return 'b';
  if (outcome === 'waits') return 'plain';
  return step.startsWith('C') ? 'good' : 'done';
}

/** Says what is wrong with a service's data while the steps of `stretch` run; `null` if nothing is. */
function describeHarm(log: Log, lane: number, stretch: Log): string | null {
  if (lane === SERVICE_LANE.T1 && stretch.some(({ outcome }) => outcome === 'refused'))
    return 'committed, so other orders see it';
  if (lane === SERVICE_LANE.T2 && isMoneyKept(log) && stretch.some(({ step }) => step === 'C1'))
    return 'never refunded';
  return null;
}

/** Returns the index of the same customer's step before this one, or -1. */
const findPrevious = (log: Log, index: number): number =>
  log.slice(0, index).findLastIndex(({ customer }) => customer === log[index]!.customer);

/** Draws a service's data as one stretch for each of its values. */
function drawStrip(
  { strips, steps }: SagaLayout,
  { log, hasLock }: SagaState,
  lane: number,
): Drawing {
  const strip = strips[lane]!;
  if (lane === BEN_LANE) return line(anchor(strip, 'left'), anchor(strip, 'right'), { paint: 'b' });
  const valueAfter = (index: number): string =>
    describeServices(log.slice(0, index + 1), hasLock)[lane - 1]!;
  const hasCard = (index: number): boolean =>
    log[index]?.customer === ANN && SERVICE_LANE[log[index].step] === lane;
  const getCut = (index: number): Place => (hasCard(index) ? steps[index]! : centre(steps[index]!));
  const cuts = [...log.keys()].filter((i) => hasCard(i) || valueAfter(i) !== valueAfter(i - 1));
  return [-1, ...cuts].map((start, i) => {
    const end = cuts[i];
    const from = start < 0 ? anchor(strip, 'left') : anchor(getCut(start), 'right');
    const to = end === undefined ? anchor(strip, 'right') : anchor(getCut(end), 'left');
    const value = valueAfter(start);
    const harm = describeHarm(log, lane, log.slice(start + 1, end));
    const text = firstThatFits(harm ? `${value}: ${harm}` : value, value, '');
    return card(cell(enclose(from, to), strip), text, {
      id: `stretch ${lane} ${i}`,
      paint: harm ? 'bad' : 'data',
    });
  });
}

function drawArrow({ steps, strips }: SagaLayout, log: Log, index: number): Drawing {
  const { customer, step, outcome } = log[index]!;
  const box = steps[index]!;
  const { early, late } = columns(box, { early: '1fr', late: '1fr' });
  if (customer === BEN) {
    const service = anchor(cell(box, strips[SERVICE_LANE[step]]!), 'top', 2);
    return [
      arrow(anchor(early, 'bottom'), anchor(service, 'left', CARD_GAP), {
        paint: 'b',
        isBold: true,
      }),
      outcome === 'refused' &&
        arrow(anchor(service, 'right', CARD_GAP), late, { paint: 'bad', isBold: true }),
    ];
  }
  const previous = steps[findPrevious(log, index)];
  if (!previous || step === 'T1') return null;
  const style = { paint: 'a', isBold: true, isDashed: step.startsWith('C') } as const;
  if (previous.y === box.y) return arrow(previous, box, style);
  return previous.y < box.y
    ? arrow(anchor(previous, 'bottom'), anchor(early, 'top', 2), style)
    : arrow(anchor(previous, 'top'), anchor(early, 'bottom', 2), style);
}

function drawStep({ steps }: SagaLayout, log: Log, index: number): Drawing {
  const entry = log[index]!;
  const { customer, step, outcome, timeout } = entry;
  const result = {
    done: STEP_NAMES[step],
    failed: 'fails',
    refused: 'sold out',
    waits: 'waits',
    timeout: 'timeout',
    'no-op': 'no-op',
  }[outcome];
  const text = firstThatFits(
    [`${CUSTOMERS[customer]}’s ${step}`, timeout ? `${timeout.lost} lost` : result],
    [step, result],
    `${step} ${result}`,
  );
  const previous = findPrevious(log, index);
  const isCurrent = index === log.length - 1 && ['done', 'no-op'].includes(outcome);
  return card(steps[index]!, text, {
    id: `step ${index}`,
    from: previous < 0 ? undefined : `step ${previous}`,
    paint: isCurrent ? 'active' : getPaint(entry),
    isBold: true,
  });
}

function drawName(box: Box, lane: number): Drawing {
  const { head, name } = rows(box, { head: 32, name: 15 });
  return [
    machine(head, '', { paint: lane === BEN_LANE ? 'b' : 'plain' }),
    label(name, bold(LANES[lane]!)),
  ];
}

function drawLog({ pick }: Canvas, footer: Box, log: Log): Drawing {
  const entries = listOwn(log, ANN).filter(({ outcome }) => outcome !== 'waits');
  const content = inset(footer, 7, pick(10, 4));
  const { title, list } = pick(
    columns(content, { title: 134, list: '1fr' }),
    rows(content, { title: 18, list: '1fr' }),
  );
  // After a timeout, T3 never runs.
  const longestLog =
    Object.keys(STEP_NAMES).length - Number(entries.some(({ timeout }) => timeout));
  const slots = columns(list, longestLog, CARD_GAP);
  return [
    rectangle(footer, { paint: 'well' }),
    label(title, bold('Ann’s saga log'), { anchor: 'start' }),
    entries.length === 0 &&
      label(list, 'Ann orders the last lamp. What if a step fails?', { anchor: 'start' }),
    entries.map((entry, i) =>
      card(slots[i]!, `${entry.step} ${entry.outcome}`, { paint: getPaint(entry) }),
    ),
  ];
}

export function drawSaga(canvas: Canvas, state: SagaState): Drawing {
  const { log } = state;
  const layout = layOutSaga(canvas, state);
  return [
    layout.names.map(drawName),
    canvas.turn([
      log.map((_, index) => drawArrow(layout, log, index)),
      LANES.map((_, lane) => drawStrip(layout, state, lane)),
      log.map((_, index) => drawStep(layout, log, index)),
    ]),
    !canvas.isNarrow && label(layout.timeNote, 'time →', { anchor: 'end', paint: 'soft' }),
    drawLog(canvas, layout.footer, log),
  ];
}
