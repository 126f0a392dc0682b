import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  boxAt,
  columns,
  enclose,
  inset,
  type Point,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import { arrow, card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  A,
  AMOUNTS,
  BANKS,
  countTransfer,
  findArrival,
  findSending,
  ITEMS,
  type Item,
  isComplete,
  NAMES,
  type Run,
  sumSnapshot,
  TOTAL,
} from './model.ts';

export const BANK_PAINTS = ['a', 'b'] as const;
/** Ends of a timeline, in steps. */
const [START, END] = [-0.9, 6.4];
/** Room outside each timeline for the amounts that its bank sends. */
const AMOUNT_HEIGHT = 34;
const BALANCE: Size = [44, 22];

/** Converts the index of a step and a lane, which may lie between the two banks. */
type Locate = (step: number, lane: number) => Point;
export const nameMethod = ({ hasMarkers }: Run): string =>
  hasMarkers ? 'With markers' : 'Without markers';

export function formatSum(run: Run): string {
  const balances = run.records.map((record) => `$${record!.balance}`);
  const inFlight = run.noted.filter(Boolean).map((amount) => `$${amount} in flight`);
  return `${[...balances, ...inFlight].join(' + ')} = $${sumSnapshot(run)}`;
}

function drawMessage(locate: Locate, run: Run, bank: number, item: Item): Drawing {
  const sent = item === 'money' ? findSending(run, bank) : (run.records[bank]?.step ?? -1);
  if (sent < 0 || (item === 'marker' && !run.hasMarkers)) return null;
  const arrived = findArrival(run, bank, item);
  // A's marker ends at the edge of the balance that B records.
  const endLane = item === 'marker' && bank === A ? 0.86 : 1 - bank;
  const start = locate(sent, bank);
  const end =
    arrived < 0
      ? locate(run.steps.length - 0.3, 0.5 + (bank - 0.5) * (sent / 6 - 0.6))
      : locate(arrived, endLane);
  if (item === 'marker') {
    const note = anchor(locate((sent + arrived) / 2, 0.55), 'left', 4);
    return [
      arrow(start, end, { isDashed: true }),
      arrived >= 0 && bank === A && label(note, 'marker', { paint: 'soft', anchor: 'end' }),
    ];
  }
  const count = isComplete(run) ? countTransfer(run, bank) : 1;
  const verdict = [' missed', run.noted[bank] ? ' in flight' : '', ' counted twice'][count];
  return [
    arrow(start, end, { paint: count === 1 ? 'data' : 'bad', isBold: true }),
    label(anchor(start, bank === A ? 'top' : 'bottom', 22), bold(`$${AMOUNTS[bank]}${verdict}`), {
      paint: count === 1 ? 'plain' : 'bad',
    }),
  ];
}

function drawTimeline(locate: Locate, run: Run, bank: number): Drawing {
  const paint = BANK_PAINTS[bank];
  const start = locate(START, bank);
  const cut = locate(run.records[bank]?.step ?? run.steps.length - 0.5, 0.5);
  const past = enclose(anchor(start, bank === A ? 'top' : 'bottom', AMOUNT_HEIGHT), cut);
  return [
    run.steps.length > 0 && rectangle(past, { paint: 'accent', outline: 'clear' }),
    line(start, locate(END, bank), { paint, isBold: true }),
    label(anchor(start, 'left', 13), bold(NAMES[bank]!), { paint }),
  ];
}

/** Draws the banks' timelines, on which everything before the recorded balances is shaded. */
export function drawCut(box: Box, run: Run): Drawing {
  const row = rows(inset(box, 10, 0), { title: 32, lanes: '1fr', sum: 34 }, AMOUNT_HEIGHT);
  const { times } = columns(row.lanes, { names: 20, times: '1fr' });
  const toX = scaleLinear([START, END], xRange(times));
  const toY = scaleLinear(yRange(times));
  const locate: Locate = (step, lane) => [toX(step), toY(lane)];
  const hasSum = isComplete(run) || (run.records.every(Boolean) && run.noted.some(Boolean));
  return [
    rectangle(box, { outline: 'clear' }),
    label(row.title, bold(nameMethod(run)), { anchor: 'start' }),
    label(row.title, 'time →', { paint: 'soft', anchor: 'end' }),
    BANKS.map((bank) => drawTimeline(locate, run, bank)),
    BANKS.map((bank) => ITEMS.map((item) => drawMessage(locate, run, bank, item))),
    run.records.map(
      (record, bank) =>
        record &&
        card(boxAt(locate(record.step, bank), BALANCE), bold(`$${record.balance}`), {
          paint: 'done',
        }),
    ),
    hasSum &&
      label(row.sum, bold(formatSum(run)), {
        anchor: 'start',
        paint: sumSnapshot(run) === TOTAL ? 'good' : 'bad',
      }),
  ];
}
