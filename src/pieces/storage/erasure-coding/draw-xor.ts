import { range } from 'd3-array';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  rows,
} from '#drawing/sketch/boxes.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { isDestroyed, isRebuilt, type Stripe } from './engine.ts';
import { BIT_COUNT, DATA, DISK_NAMES, getBit, solveXor, XOR_SHARDS } from './model.ts';

const MAX_TABLE_WIDTH = 410;
const ROW_HEIGHT = 37;

/** Draws the disks as rows of bits, and a rebuilt row below them. */
export function drawXor(
  area: Box,
  stripe: Stripe,
  { hasButtons }: { hasButtons: boolean },
): Drawing {
  const { parityCount, lost, progress } = stripe;
  const table = boxAt(area, [Math.min(MAX_TABLE_WIDTH, inset(area, 4).width), area.height]);
  const row = rows(table, {
    title: 40,
    margin: 13,
    data: DATA.length * ROW_HEIGHT,
    divider: 12,
    parity: ROW_HEIGHT,
    operator: 40,
    result: ROW_HEIGHT,
    rule: '1fr',
  });
  const column = columns(table, { machines: 32, names: 28, bits: '1fr', values: 30 });
  const bits = columns(column.bits, BIT_COUNT);
  const disks = [...rows(row.data, DATA.length), row.parity].slice(0, DATA.length + parityCount);
  const placeBit = (bit: number, shard: Box): Box => inset(cell(bits[bit]!, shard), 2.5, 4.5);

  function drawDisk(box: Box, disk: number): Drawing {
    const [value, isLost] = [XOR_SHARDS[disk]!, lost.includes(disk)];
    const paint = disk < DATA.length ? 'data' : 'plain';
    return [
      machine(cell(column.machines, box), '', {
        paint: isLost ? 'bad' : 'plain',
        id: `disk ${disk}`,
      }),
      label(cell(column.names, box), bold(DISK_NAMES[disk]!)),
      label(cell(column.values, box), isLost ? '?' : `${value}`),
      range(BIT_COUNT).map((bit) =>
        card(placeBit(bit, box), isLost ? '?' : `${getBit(value, bit)}`, {
          paint: isLost ? 'bad' : paint,
          isBold: true,
          isDashed: isLost,
          id: `bit ${disk} ${bit}`,
          from: `bit ${disk - 1} ${bit}`,
        }),
      ),
      hasButtons && button(box, { type: 'fail', disk }),
    ];
  }

  const drawResult = (disk: number): Drawing => [
    label(cell(enclose(column.machines, column.names), row.operator), 'XOR', { id: 'operator' }),
    label(cell(column.names, row.result), bold(DISK_NAMES[disk]!)),
    label(cell(column.values, row.result), isRebuilt(stripe) ? `${solveXor(disk)}` : '?'),
    range(progress).map((bit) => [
      arrow(cell(bits[bit]!, row.parity), cell(bits[bit]!, row.result), { paint: 'soft' }),
      card(placeBit(bit, row.result), `${getBit(solveXor(disk), bit)}`, {
        paint: 'done',
        isBold: true,
        id: `result ${bit}`,
        from: `bit ${DATA.length} ${bit}`,
      }),
    ]),
  ];

  return [
    rectangle(area, { paint: 'well' }),
    label(row.title, bold(parityCount ? 'One parity shard: XOR' : 'Four data shards'), {
      id: 'title',
    }),
    progress > 0 &&
      !isRebuilt(stripe) &&
      rectangle(cell(bits[progress - 1]!, enclose(row.data, row.result)), {
        paint: 'active',
        id: 'column',
      }),
    disks.map(drawDisk),
    parityCount > 0 && [
      line(anchor(row.divider, 'left'), anchor(row.divider, 'right'), { paint: 'soft' }),
      label(row.rule, ['P makes the number of 1s', 'even in every column.'], {
        id: 'rule',
        lineHeight: 19,
      }),
    ],
    isDestroyed(stripe) &&
      card(boxAt(row.result, [180, 30]), 'Too few shards are left', { paint: 'bad' }),
    progress > 0 && drawResult(lost[0]!),
  ];
}
