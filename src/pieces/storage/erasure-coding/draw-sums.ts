import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import {
  button,
  card,
  type Drawing,
  label,
  machine,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { isDestroyed, isRebuilt, planRepair, type Stripe } from './engine.ts';
import {
  DATA,
  DISK_NAMES,
  formatMultiple,
  formatTerms,
  getGap,
  getRemainder,
  getWeight,
  listUnknowns,
  type ParityName,
  pickParity,
  SUM_SHARDS,
  solveSums,
} from './model.ts';

/** Q's bar fills the width. */
const FULL_BAR = SUM_SHARDS.at(-1)!;
const BAR_HEIGHT = 28;
const SHARD: Size = [44, BAR_HEIGHT];
const UNKNOWN: Style = { paint: 'bad', isDashed: true, isBold: true };

function placeBar(row: Box, start: number, value: number): Box {
  const toX = scaleLinear([0, FULL_BAR], xRange(row));
  return inset(enclose(cell(toX(start), row), cell(toX(start + value), row)), 1, 0);
}

function drawDisk(box: Box, disk: number, isLost: boolean): Drawing {
  const [upper, lower] = rows(box, ['1fr', '1fr']);
  const paint = disk < DATA.length ? 'data' : 'plain';
  return [
    machine(upper, DISK_NAMES[disk]!, { paint: isLost ? 'bad' : 'plain' }),
    card(boxAt(lower, SHARD), isLost ? '?' : `${SUM_SHARDS[disk]}`, {
      paint: isLost ? 'bad' : paint,
      isDashed: isLost,
      isBold: true,
      id: `shard ${disk}`,
    }),
    button(box, { type: 'fail', disk }),
  ];
}

function drawSum(area: Box, parity: ParityName, lost: readonly number[], isRead: boolean): Drawing {
  const { title, bar } = rows(area, { margin: '1fr', title: 26, bar: BAR_HEIGHT });
  const own = DISK_NAMES.indexOf(parity);
  const disks = range(DATA.length);
  const total = SUM_SHARDS[own]!;
  const formula = `${parity} = ${formatTerms(parity, disks)}`;
  const heading = label(title, bold(lost.includes(own) ? formula : `${formula} = ${total}`), {
    anchor: 'start',
  });
  if (lost.includes(own)) return heading;
  if (!isRead && lost.length > 0) return [heading, card(placeBar(bar, 0, total), `${total}`)];
  const terms: Drawing[] = [];
  let known = 0;
  for (const disk of disks.filter((each) => !lost.includes(each))) {
    for (const copy of range(getWeight(parity, disk))) {
      terms.push(
        card(placeBar(bar, known, DATA[disk]!), DISK_NAMES[disk]!, {
          paint: 'data',
          id: `${parity} ${disk} ${copy}`,
          from: `shard ${disk}`,
        }),
      );
      known += DATA[disk]!;
    }
  }
  if (known === total) return [heading, terms];
  const gap = placeBar(bar, known, total - known);
  const note = bold(`${parity}’s gap is ${total - known}`, 'bad');
  return [
    heading,
    terms,
    card(gap, formatTerms(parity, lost), { ...UNKNOWN, id: `gap ${parity}` }),
    parity === 'P'
      ? label(anchor(gap, 'right', 8), note, { anchor: 'start' })
      : label(title, note, { anchor: 'end' }),
  ];
}

const splitResults = (area: Box) =>
  rows(area, [BAR_HEIGHT, BAR_HEIGHT], 7).map((row) =>
    columns(row, { calculation: '1fr', value: 64 }, 12),
  );

/** Lays copies of P's gap below Q's gap. */
function drawFit(row: Box, results: Box, lost: readonly number[]): Drawing {
  const [first = 0, second = 0] = lost;
  const [gapP, gapQ, rest] = [getGap('P', lost), getGap('Q', lost), getRemainder(lost)];
  const copies = getWeight('Q', first);
  const name = formatMultiple(second - first, second);
  return [
    label(row, `${copies} × P’s gap:`, { anchor: 'start' }),
    range(copies).map((copy) =>
      card(placeBar(row, FULL_BAR - gapQ + copy * gapP, gapP), formatTerms('P', lost), {
        ...UNKNOWN,
        id: `copy ${copy}`,
        from: 'gap P',
      }),
    ),
    card(placeBar(row, FULL_BAR - rest, rest), name, { paint: 'active', isBold: true, id: 'rest' }),
    label(
      splitResults(results)[0]!.calculation,
      `Left over: ${name} = ${gapQ}${` − ${gapP}`.repeat(copies)}`,
      { anchor: 'end' },
    ),
  ];
}

function drawResults(area: Box, lost: readonly number[]): Drawing {
  const values = solveSums(lost);
  const hasFit = listUnknowns(lost).length === 2;
  const results = splitResults(area);
  return [
    (hasFit ? lost.toReversed() : lost).map((disk, i) =>
      card(results[i]!.value, `${DISK_NAMES[disk]} = ${values[disk]}`, {
        paint: 'done',
        isBold: true,
        id: `solved ${disk}`,
        from: hasFit ? 'rest' : `gap ${pickParity(lost)}`,
      }),
    ),
    hasFit &&
      label(
        results[1]!.calculation,
        `From P’s gap: ${DISK_NAMES[lost[0]!]} = ${getGap('P', lost)} − ${values[lost[1]!]}`,
        { anchor: 'end' },
      ),
  ];
}

/** Draws six disks, and their two sums as bars. */
export function drawSums(area: Box, stripe: Stripe): Drawing {
  const { lost, progress } = stripe;
  const row = rows(inset(area, 10, 0), { title: 38, disks: 78, p: 62, q: 62, repair: '1fr' });
  const { fit, results } = rows(inset(row.repair, 0, 20), { fit: BAR_HEIGHT, results: '1fr' }, 22);
  const steps = planRepair(stripe).slice(0, progress);
  const isRead = (parity: ParityName): boolean => steps.includes(parity) || isDestroyed(stripe);
  return [
    rectangle(area, { paint: 'sheet' }),
    label(row.title, bold('Two parity shards: two different sums')),
    columns(row.disks, SUM_SHARDS.length).map((box, disk) =>
      drawDisk(box, disk, lost.includes(disk)),
    ),
    drawSum(row.p, 'P', lost, isRead('P')),
    drawSum(row.q, 'Q', lost, isRead('Q')),
    steps.includes('fit') && drawFit(fit, results, lost),
    isRebuilt(stripe) && drawResults(results, lost),
    isDestroyed(stripe) &&
      card(
        boxAt(row.repair, [row.repair.width, 2 * BAR_HEIGHT]),
        ['More unknowns than equations', 'Different values fit the remaining shards.'],
        { paint: 'bad', isBold: true },
      ),
  ];
}
