import {
  anchor,
  type Box,
  between,
  boxAt,
  columns,
  inset,
  inside,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  button,
  card,
  type Drawing,
  group,
  icon,
  label,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { BANK_PAINTS, drawCut, formatSum, nameMethod } from './draw-cut.ts';
import type { State } from './engine.ts';
import {
  A,
  AMOUNTS,
  BANKS,
  findRefusal,
  isClosed,
  isRecording,
  NAMES,
  nameChannel,
  nameItem,
  type Run,
} from './model.ts';

const COIN = 'M-19 0a19 19 0 1 0 38 0a19 19 0 1 0-38 0';
export const FLAG = 'M10 15V-14H-12l7 8-7 8H8V15z';
const RECORD: Size = [106, 26];
const BANK_BUTTON: Size = [60, 48];
const CHANNEL_BREADTH = 47;

function drawBank({ pick }: Canvas, box: Box, run: Run, bank: number): Drawing {
  const name = NAMES[bank]!;
  const [title, head, note] = pick(rows(box, 3), columns(inset(box, 30, 0), ['1fr', 70, '1fr']));
  const record = run.records[bank];
  const action = { type: 'record', bank } as const;
  return [
    machine(head!, '', { id: name, width: pick(52, 42) }),
    label(title!, [bold(`Bank ${name}`, BANK_PAINTS[bank]), bold(`has $${run.balances[bank]}`)]),
    record &&
      card(boxAt(note!, RECORD), bold(`recorded $${record.balance}`), {
        paint: 'done',
        id: `record ${name}`,
        from: name,
      }),
    !findRefusal(run, action, true) &&
      button(boxAt(head!, BANK_BUTTON), action, { name: `Record ${name}’s balance` }),
  ];
}

export function describeChannel(run: Run, bank: number): string {
  const amount = run.noted[bank];
  if (isClosed(run, bank)) return `recorded ${amount ? `$${amount}` : 'empty'}`;
  return isRecording(run, bank) ? `recording: $${amount}` : 'not recorded';
}

function drawChannelNotes({ pick }: Canvas, box: Box, run: Run, bank: number): Drawing {
  const size: Size = [pick(140, 108), 24];
  const sides = pick(bank === A ? (['left', 'right'] as const) : (['right', 'left'] as const), [
    'top',
    'bottom',
  ]);
  const area = pick(inset(box, 10, 0), boxAt(box, [box.width, 2 * size[1]]));
  return [
    label(inside(area, sides[0], size), `Channel ${nameChannel(bank)}`, { paint: 'soft' }),
    (isClosed(run, bank) || isRecording(run, bank)) &&
      card(inside(area, sides[1], size), bold(describeChannel(run, bank)), {
        paint: isClosed(run, bank) ? 'done' : 'active',
      }),
  ];
}

/** Draws a channel that runs sideways. */
function drawChannel(box: Box, run: Run, bank: number): Drawing {
  const locate = (progress: number): Point =>
    between(anchor(box, 'left'), anchor(box, 'right'), bank === A ? progress : 1 - progress);
  return [
    rectangle(box, { outline: 'soft' }),
    arrow(locate(0.82), locate(0.97), { paint: 'soft', isBold: true }),
    run.channels[bank]!.map((item, position) => {
      const id = nameItem(bank, item);
      const place = boxAt(locate(0.6 - position * 0.38), [box.width * 0.36, box.height]);
      const coin = [
        icon(place, COIN, { paint: 'data' }),
        label(place, bold(`$${AMOUNTS[bank]}`), { paint: 'data' }),
      ];
      return [
        group(item === 'money' ? coin : icon(place, FLAG, { paint: 'ink' }), {
          id,
          from: NAMES[bank],
          to: NAMES[1 - bank],
        }),
        button(place, { type: 'deliver', bank, item }, { name: `${id} arrives` }),
      ];
    }),
  ];
}

export function drawBanks(canvas: Canvas, { run, earlier }: State): Drawing {
  const { pick, turn, turnBox, isNarrow } = canvas;
  const row = rows(canvas, { banks: pick(162, 226), cuts: '1fr', earlier: pick(0, 20) }, 4);
  const bankLength = pick(108, 48);
  const [first, middle, second] = columns(turnBox(row.banks), [bankLength, '1fr', bankLength], 3);
  const [above, forth, back, below] = rows(
    middle,
    ['1fr', CHANNEL_BREADTH, CHANNEL_BREADTH, '1fr'],
    5,
  );
  const runs = earlier && !isNarrow ? [earlier, run] : [run];
  return [
    BANKS.map((bank) => [
      turn(drawChannel(bank === A ? forth : back, run, bank)),
      drawChannelNotes(canvas, turnBox(bank === A ? above : below), run, bank),
      drawBank(canvas, turnBox(bank === A ? first : second), run, bank),
    ]),
    columns(row.cuts, runs.length, 7).map((box, i) => drawCut(box, runs[i]!)),
    isNarrow &&
      earlier &&
      label(row.earlier, `Earlier, ${nameMethod(earlier).toLowerCase()}: ${formatSum(earlier)}`, {
        paint: 'soft',
      }),
  ];
}
