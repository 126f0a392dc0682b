import { range } from 'd3-array';
import {
  anchor,
  type Box,
  beside,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  rows,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, type Drawing, label, line, rectangle, type Style } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { type Crdt, type CrdtType, formatValue, getValue, isInTwoPhaseSet, NAMES } from './crdt.ts';
import type { Replica } from './engine.ts';
import { drawLanes, type Frames, getOwnerLook } from './lanes.ts';

export const HEIGHT = 372;
const BRICK_PITCH = 19;
const MAX_NAIVE_BRICKS = 10;
const LOST: Style = { paint: 'bad', isDashed: true };

const MERGE_RULES: Readonly<Record<CrdtType, string>> = {
  'g-counter': 'A merge keeps the taller of each pair of columns.',
  'pn-counter': 'Longer columns win. The value is up − down.',
  'or-set': 'A merge keeps all tags and all cancellations.',
};

interface Operand {
  readonly role: 'had' | 'sent' | 'has';
  readonly replica: number;
  readonly crdt: Crdt;
}

/** Draws an enlarged state, and highlights the bricks that `old` lacks. */
function drawOperand(
  box: Box,
  type: CrdtType,
  { role, replica, crdt }: Operand,
  old: Crdt,
  step: number,
): Drawing {
  const isSet = type === 'or-set';
  const row = divideOperand(box, type);
  const stacks = columns(row.adds, NAMES.length, 3).map((column, owner) => {
    const name = NAMES[owner]!;
    const [adds, removes] = [crdt.adds[owner]!, crdt.removes[owner]!];
    const placeBrick = (level: number): Box =>
      boxAt(anchor(column, 'bottom', -(level + 0.5) * BRICK_PITCH), [
        column.width,
        BRICK_PITCH - 3,
      ]);
    const bricks = range(isSet ? 0 : -removes, adds).map((level) => {
      const isRemoved = level < (isSet ? removes : 0);
      const isNew = step > 0 && (level >= old.adds[owner]! || -level > old.removes[owner]!);
      const id = `${step} ${name} ${level}`;
      const look: Style =
        isNew && !isRemoved ? { paint: 'active' } : getOwnerLook(owner, isRemoved);
      return [
        isNew &&
          role === 'sent' &&
          rectangle(placeBrick(level), { id: `sent ${id}`, paint: 'clear' }),
        card(
          placeBrick(level),
          bold(isSet ? `${name}${level + 1}` : name),
          isNew && role === 'has' ? { ...look, id, from: `sent ${id}` } : look,
        ),
      ];
    });
    return [
      !isSet &&
        label(cell(column, row.counts), type === 'pn-counter' ? `${adds}−${removes}` : `${adds}`, {
          paint: 'soft',
        }),
      step === 0 &&
        owner === replica &&
        adds === 0 &&
        card(placeBrick(0), bold(name), { paint: 'soft', isDashed: true }),
      bricks,
    ];
  });
  return [
    label(centre(row.name), bold(`${NAMES[replica]} ${role} ${formatValue(type, crdt)}`)),
    line(anchor(row.adds, 'bottom-left'), anchor(row.adds, 'bottom-right'), { paint: 'soft' }),
    stacks,
  ];
}

const divideOperand = (box: Box, type: CrdtType) =>
  rows(box, {
    adds: '1fr',
    removes: type === 'pn-counter' ? 2 * BRICK_PITCH : 0,
    counts: 19,
    name: 19,
  });

/** Draws a step as an equation of enlarged states. Each brick of the result comes from an operand. */
function drawEquation(
  { pick }: Canvas,
  box: Box,
  type: CrdtType,
  operands: readonly Operand[],
  step: number,
): Drawing {
  const isMerge = operands.some(({ role }) => role === 'sent');
  const isSet = type === 'or-set';
  const updateRule = isSet
    ? 'An add makes a tag. A remove cancels the known tags.'
    : 'Each replica changes only its own column.';
  const signs = isMerge ? [isSet ? 'and' : 'max', '='] : ['→'];
  const { title, body } = rows(inset(box, pick(12, 4), 0), {
    title: 26,
    body: '1fr',
    margin: pick(8, 0),
  });
  const [width, gap] = pick([96, 46], [82, 40]);
  const terms = boxAt(body, [operands.length * (width + gap) - gap, body.height]);
  return [
    rectangle(box, { outline: 'clear' }),
    label(title, bold(isMerge ? MERGE_RULES[type] : updateRule), { anchor: 'start' }),
    columns(terms, operands.length, gap).map((term, i) => {
      const sign = beside(anchor(divideOperand(term, type).adds, 'bottom-left'), 'top-left', [
        gap,
        28,
      ]);
      return [
        step > 0 && i > 0 && label(sign, bold(signs[i - 1]!)),
        drawOperand(term, type, operands[i]!, operands[0]!.crdt, step),
      ];
    }),
  ];
}

function drawNaiveCount(
  canvas: Canvas,
  box: Box,
  rule: string,
  value: number,
  correct: number,
): Drawing {
  const row = rows(box, { text: canvas.pick(26, 16), bricks: 22 });
  const error =
    value === correct
      ? ''
      : ` (${Math.abs(value - correct)} too ${value < correct ? 'few' : 'many'})`;
  const count = Math.max(value, correct);
  const bricks = columns(row.bricks, MAX_NAIVE_BRICKS, 3).slice(0, count);
  return [
    label(row.text, rule, { anchor: 'start' }),
    label(row.text, bold(`${value}${error}`, error ? 'bad' : 'plain'), { anchor: 'end' }),
    !canvas.isNarrow &&
      bricks.map((brick, n) => {
        const isCut = n === MAX_NAIVE_BRICKS - 1 && count > MAX_NAIVE_BRICKS;
        return card(
          brick,
          bold(isCut ? '…' : `${n + 1}`),
          n < value ? { paint: n < correct ? 'data' : 'bad' } : LOST,
        );
      }),
  ];
}

function drawNaiveSet(box: Box, crdt: Crdt): Drawing {
  const hasItem = isInTwoPhaseSet(crdt);
  const isLost = !hasItem && getValue(crdt) > 0;
  const text = `${hasItem ? 'milk' : 'no milk'}${isLost ? ': a remove is permanent' : ''}`;
  return card(inside(box, 'top', [box.width, 26]), bold(text), isLost ? LOST : { outline: 'soft' });
}

/** Draws what a simpler data type holds at the same replica. */
function drawNaive(
  canvas: Canvas,
  box: Box,
  type: CrdtType,
  { crdt, byMaximum, byAddition }: Replica,
  name: string,
): Drawing {
  const row = rows(
    inset(box, canvas.pick(14, 7), 2),
    { title: 20, maximum: '1fr', addition: '1fr' },
    canvas.pick(8, 0),
  );
  const title = type === 'or-set' ? 'without tags (2P-Set)' : 'with one number instead';
  return [
    rectangle(box, { paint: 'well' }),
    label(row.title, bold(`${name} ${title}`), { anchor: 'start' }),
    type === 'or-set'
      ? drawNaiveSet(row.maximum, crdt)
      : [
          drawNaiveCount(canvas, row.maximum, 'Merge by maximum', byMaximum, getValue(crdt)),
          drawNaiveCount(canvas, row.addition, 'Merge by addition', byAddition, getValue(crdt)),
        ],
  ];
}

function listOperands(frames: Frames): readonly Operand[] {
  const { state, action } = frames.at(-1)!;
  const { replicas, lastMessage } = state;
  if (!action) return replicas.map(({ crdt }, replica) => ({ role: 'has', replica, crdt }));
  const isUpdate = action.type === 'add' || action.type === 'remove';
  const replica = isUpdate ? action.replica : lastMessage!.to;
  const had: Operand = { role: 'had', replica, crdt: frames.at(-2)!.state.replicas[replica]!.crdt };
  const has: Operand = { role: 'has', replica, crdt: replicas[replica]!.crdt };
  return isUpdate
    ? [had, has]
    : [had, { role: 'sent', replica: lastMessage!.from, crdt: lastMessage!.content.crdt }, has];
}

/** Draws the last of the frames, with the others as its history. */
export function drawReplicas(canvas: Canvas, frames: Frames): Drawing {
  const { pick } = canvas;
  const { state, action, index } = frames.at(-1)!;
  const { type } = state.config;
  const gap = pick(10, 4);
  const { lanes, step } = rows(canvas, { lanes: pick(192, 169), step: '1fr' }, gap);
  const { equation, naive } = pick(columns, rows)(
    step,
    { equation: pick(406, 138), naive: '1fr' },
    gap,
  );
  const operands = listOperands(frames);
  const { replica } = operands[0]!;
  return [
    drawLanes(canvas, lanes, frames),
    drawEquation(canvas, equation, type, operands, index),
    action &&
      state.lastMessage &&
      drawNaive(canvas, naive, type, state.replicas[replica]!, NAMES[replica]!),
  ];
}
