import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import {
  type Box,
  boxAt,
  cell,
  columns,
  enclose,
  inset,
  type Point,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { ENVELOPE } from '#drawing/sketch/icons.ts';
import {
  arrow,
  badge,
  button,
  card,
  type Drawing,
  dot,
  icon,
  label,
  line,
  machine,
  rectangle,
  shade,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import {
  attacks,
  countReceived,
  describeOutcome,
  formatMessages,
  GENERALS,
  listAttackers,
  listRuns,
  NAMES,
  nameRun,
} from './generals.ts';
import { isRunOver, type State } from './state.ts';

const FORT = 'M-31 15v-32h10v6h8v-6h9v6h8v-6h9v6h8v-6h10v32z';
const PAINTS = ['a', 'b'] as const;
/** Paint of an outcome, by the number of attackers. */
const OUTCOME_PAINTS = ['soft', 'bad', 'good'] as const;
const MESSAGE_NUMBER: Size = [18, 18];
/** Distance of each general from the picture's edge, as a fraction of its width. */
const CAMP_MARGIN = 0.14;
const VALLEY_Y = { title: 13, general: 32, message: 42, captured: 62, name: 89, fort: 97 };

const quoteMessage = (index: number) =>
  index === 0 ? '“Attack at dawn”' : `“I got message ${index}”`;

function traceHills({ width }: Box): string {
  const x = scaleLinear([0, 100], [0, width]);
  const left = `M0 62Q${x(12)} 36 ${x(25)} 66T${x(42)} 112`;
  return `${left}H${x(58)}Q${x(64)} 92 ${x(75)} 66T${width} 62V116H0z`;
}

/** Converts 0 and 1 to the horizontal positions of the two generals. */
const scaleSides = (box: Box) => scaleLinear(xRange(inset(box, box.width * CAMP_MARGIN, 0)));

function drawMessenger(valley: Box, { delivered, isCaptured }: State): Drawing {
  const toX = scaleSides(valley);
  const sender = delivered % 2;
  const along = (way: number, y: number): Point => [toX(Math.abs(sender - way)), y];
  const at = isCaptured ? along(0.5, VALLEY_Y.captured) : along(0.28, VALLEY_Y.message);
  const name = `Message ${delivered + 1}`;
  return [
    label(
      along(0.5, VALLEY_Y.title),
      isCaptured ? bold(`${name} is captured`, 'bad') : bold(`${name}: ${quoteMessage(delivered)}`),
    ),
    isCaptured && badge(along(0.5, VALLEY_Y.message), 'cross'),
    line(along(0.08, VALLEY_Y.general), at, { paint: PAINTS[sender], isDashed: true }),
    icon(at, ENVELOPE, {
      paint: 'active',
      id: `message ${delivered}`,
      from: NAMES[sender],
      to: isCaptured ? 'enemy' : NAMES[1 - sender],
    }),
  ];
}

function drawValley(valley: Box, state: State): Drawing {
  const { delivered, isCaptured, rules } = state;
  const toX = scaleSides(valley);
  const fort: Point = [toX(0.5), VALLEY_Y.fort];
  return [
    shade(traceHills(valley), { paint: 'well', opacity: 1 }),
    icon(fort, FORT, { paint: 'data', id: 'enemy' }),
    label(fort, bold('enemy'), { paint: 'data' }),
    GENERALS.map((general) => {
      const name = NAMES[general];
      const decision = `${name} ${attacks(rules, general, delivered) ? 'attacks' : 'waits'}`;
      const lines = [
        bold(isRunOver(state) ? decision : `General ${name}`, PAINTS[general]),
        `got ${formatMessages(countReceived(general, delivered))}`,
      ];
      return [
        machine([toX(general), VALLEY_Y.general], '', { id: name, width: 38 }),
        label([toX(general), VALLEY_Y.name], lines, { paint: 'soft', lineHeight: 21 }),
      ];
    }),
    (isCaptured || !isRunOver(state)) && drawMessenger(valley, state),
  ];
}

/** Divides a run's card, which is a column, or on a phone a row. */
function divideRun({ isNarrow }: Canvas, box: Box) {
  if (!isNarrow) return rows(box, { title: 32, messages: '1fr', A: 40, B: 40, outcome: 30 });
  const { text, ...rest } = columns(inset(box, 4, 0), { text: 106, messages: '1fr', A: 60, B: 60 });
  const lines = rows(boxAt(text, [text.width - 4, 38]), { title: '1fr', outcome: '1fr' });
  return { ...rest, ...lines };
}

/** Draws the arrows of the messages that have arrived, and half an arrow for the next one. */
function drawMessages(
  canvas: Canvas,
  box: Box,
  messages: number,
  arrived: number,
  isLost: boolean,
): Drawing {
  const row = rows(inset(canvas.turnBox(box), canvas.pick(0, 5), 0), {
    names: 18,
    times: '1fr',
    gap: 6,
  });
  const toX = scaleSides(row.times);
  const toY = scaleLinear([0, messages], yRange(row.times));
  const locate = (side: number, time: number): Point => [toX(side), toY(time)];
  return canvas.turn([
    PAINTS.map((paint, general) => [
      line(locate(general, 0), locate(general, messages), { paint }),
      label(cell(toX(general), row.names), bold(NAMES[general]!), { paint }),
    ]),
    range(Math.min(arrived + 1, messages)).map((i) => {
      const sender = i % 2;
      const paint = PAINTS[sender];
      const [from, middle] = [locate(sender, i + 0.1), locate(0.5, i + 0.5)];
      if (i === arrived)
        return [
          line(from, middle, { paint, isDashed: true }),
          isLost ? badge(middle, 'cross') : dot(middle, { outline: paint, isBold: true }),
        ];
      return [
        arrow(from, locate(1 - sender, i + 0.9), { paint, isBold: true }),
        !canvas.isNarrow && card(boxAt(middle, MESSAGE_NUMBER), bold(`${i + 1}`), { paint }),
      ];
    }),
  ]);
}

function drawRun(canvas: Canvas, box: Box, state: State, run: number): Drawing {
  const { config, delivered, finishedRuns, rules } = state;
  const isFinished = finishedRuns.includes(run);
  const isCurrent = run === delivered;
  if (!isFinished && !isCurrent)
    return rectangle(box, { paint: 'clear', outline: 'sheet', isDashed: true });
  const part = divideRun(canvas, box);
  const style = { anchor: canvas.pick('middle', 'start'), isBold: true };
  return [
    rectangle(box, isCurrent ? { paint: 'current' } : { outline: 'clear' }),
    label(part.title, isFinished ? nameRun(run) : 'This run', style),
    drawMessages(canvas, part.messages, config.messages, run, isFinished),
    isFinished &&
      label(part.outcome, describeOutcome(rules, run), {
        ...style,
        paint: OUTCOME_PAINTS[listAttackers(rules, run).length],
      }),
  ];
}

/** Draws one bar for each rule, across the runs that its general cannot tell apart. */
function drawRules(
  canvas: Canvas,
  header: Box,
  cards: readonly Box[],
  { finishedRuns, rules }: State,
  general: 0 | 1,
): Drawing {
  const [name, paint] = [NAMES[general], PAINTS[general]];
  const bars = rules[general]!.map((isAttack, received) => {
    const runs = finishedRuns.filter((run) => countReceived(general, run) === received);
    if (runs.length === 0) return null;
    const box = inset(enclose(...runs.map((run) => divideRun(canvas, cards[run]!)[name])), 3);
    const decision = isAttack ? 'attack' : 'wait';
    const text = canvas.pick(
      `got ${received}${runs.length > 1 ? ' in both runs' : ''}: ${decision}`,
      [decision, `got ${received}`],
    );
    return [
      card(box, text, {
        id: `rule ${name} ${received}`,
        paint: isAttack ? `solid-${paint}` : paint,
        isBold: true,
        thickness: 1,
      }),
      button(
        box,
        { type: 'switch', general, received },
        {
          name: `Let ${name} ${isAttack ? 'wait' : 'attack'} after receiving ${formatMessages(received)}`,
        },
      ),
    ];
  });
  return [
    label(divideRun(canvas, header)[name], canvas.pick([`${name}’s`, 'rule'], `${name}’s rule`), {
      paint,
      isBold: true,
    }),
    bars,
  ];
}

/** Draws the first run at full size, while there is no other to compare it with. */
function drawFirstRun(
  { pick }: Canvas,
  box: Box,
  { config: { messages }, delivered }: State,
): Drawing {
  const row = rows(box, { title: 36, times: '1fr', gap: 10 });
  const toX = scaleSides(box);
  const toY = scaleLinear([0, messages], yRange(row.times));
  const locate = (side: number, time: number): Point => [toX(side), toY(time)];
  const quoteSize: Size = [pick(168, 148), 26];
  return [
    rectangle(box, { outline: 'clear' }),
    label(row.title, bold('The plan: attack only if you miss no message')),
    PAINTS.map((paint, general) => line(locate(general, 0), locate(general, messages), { paint })),
    range(messages).map((i) => {
      const sender = i % 2;
      const paint = PAINTS[sender];
      return [
        arrow(locate(sender, i + 0.15), locate(1 - sender, i + 0.85), {
          paint,
          isBold: i < delivered,
          isDashed: i >= delivered,
        }),
        i <= delivered &&
          card(boxAt(locate(0.5, i + 0.5), quoteSize), bold(`${i + 1}. ${quoteMessage(i)}`), {
            paint: i === delivered ? 'active' : paint,
          }),
      ];
    }),
  ];
}

export function drawGenerals(canvas: Canvas, state: State): Drawing {
  const { valley, runs } = rows(inset(canvas, 0, 1), { valley: 116, runs: '1fr' }, 8);
  if (state.finishedRuns.length === 0)
    return [drawValley(valley, state), drawFirstRun(canvas, runs, state)];
  const { messages } = state.config;
  const divide = canvas.pick(columns, rows);
  const { header, body } = divide(runs, { header: canvas.pick(52, 16), body: '1fr' });
  const cards = divide(body, messages + 1, 4).toReversed();
  return [
    drawValley(valley, state),
    listRuns(messages).map((run) => drawRun(canvas, cards[run]!, state, run)),
    GENERALS.map((general) => drawRules(canvas, header, cards, state, general)),
  ];
}
