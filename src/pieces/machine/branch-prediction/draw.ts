import { scaleLinear } from 'd3-scale';
import { formatCount } from '#core/format.ts';
import { axis } from '#drawing/sketch/axis.ts';
import {
  anchor,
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
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
import { arrow, card, curve, type Drawing, label, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { type Loop, listLoops, type PipelineState } from './engine.ts';
import { countWrong, FIRST_COUNTER, PENALTY } from './model.ts';
import { predictsTaken, THRESHOLD } from './second/model.ts';

export const STAGES = ['Fetch', 'Decode', 'Read', 'Execute'];
const OPERANDS = {
  load: 'x',
  branch: 'if x < 128',
  cmov: '0 if x < 128',
  add: 'sum += x',
  loop: 'next x',
};
const PREDICTOR_TEXTS = {
  branch: {
    wide: [
      'The predictor is a counter of recent outcomes.',
      'A skip raises it, and an add lowers it.',
    ],
    narrow: ['Predictor’s counter', 'skip: +1, add: −1'],
  },
  cmov: {
    wide: ['A conditional move needs no predictor.', 'The addition always runs.'],
    narrow: ['No predictor', 'The add always runs.'],
  },
} as const;
const HEADING = { anchor: 'start', isBold: true } as const;
const CODE = { anchor: 'start', isMono: true } as const;
const COUNTER: Size = [25, 25];
const MIN_CYCLES = 79;

function drawCode(
  canvas: Canvas,
  box: Box,
  { config, cycle }: PipelineState,
  { fetched }: Loop,
): Drawing {
  const executed = fetched[cycle - 1];
  const names = ['load', config.hasBranch ? 'branch' : 'cmov', 'add', 'loop'] as const;
  const { title, body } = rows(inset(box, 5, 7), { title: 16, body: '1fr' }, 8);
  const lines = rows(body, names.length, 2);
  const column = columns(body, { names: 62, operands: '1fr' }, 6);
  const getOperands = (i: number): Box => cell(column.operands, lines[i]!);
  const getTextEnd = (i: number): Point =>
    anchor({ ...getOperands(i), width: canvas.measure(OPERANDS[names[i]!], CODE) }, 'right', 8);
  const [branch, skipped, target] = [1, 2, 3];
  return [
    rectangle(box, { paint: 'sheet' }),
    label(title, bold('if (x >= 128) sum += x;'), CODE),
    names.map((name, i) => [
      card(cell(column.names, lines[i]!), name, {
        isMono: true,
        isBold: true,
        paint: executed?.name === name && !executed.discardedAt ? 'active' : 'sheet',
      }),
      label(getOperands(i), OPERANDS[name], CODE),
    ]),
    config.hasBranch && [
      arrow(getTextEnd(branch), getTextEnd(target), {
        via: [branch, target].map((i) => anchor(lines[i]!, 'right')),
        isDashed: true,
      }),
      label(inset(lines[skipped]!, 8, 0), 'skip', { anchor: 'end' }),
    ],
  ];
}

function drawInstruction(
  box: Box,
  cycle: number,
  { fetched, values }: Loop,
  stage: number,
): Drawing {
  const index = cycle + PENALTY - 1 - stage;
  if (!fetched[index]) return null;
  const { name, item, guess, discardedAt = Infinity } = fetched[index];
  const isStruck = cycle >= discardedAt;
  const isLast = stage === PENALTY;
  const detail = isLast ? `x = ${values[item]}` : guess && `guess: ${guess}`;
  const paint = isLast ? 'active' : 'plain';
  return card(box, detail && !isStruck ? [name, detail] : name, {
    paint: isStruck ? 'bad' : paint,
    isStruck,
    isBold: true,
    id: `instruction ${index}`,
  });
}

function drawStages(area: Box, cycle: number, loop: Loop): Drawing {
  const row = rows(area, { title: 19, stages: 76, bracket: 5, notes: 15 }, 3);
  const stages = columns(row.stages, STAGES.length, 5);
  const guessed = cell(enclose(...stages.slice(0, PENALTY)), row.bracket);
  const executed = loop.fetched[cycle - 1];
  const { names, instructions } = rows(row.stages, { names: 27, instructions: 44 });
  return [
    label(row.title, `The pipeline, on the ${loop.name.toLowerCase()} values`, HEADING),
    stages.map((box, i) => [
      rectangle(box, { paint: 'well' }),
      label(cell(box, names), bold(`${STAGES[i]}${i < PENALTY ? ' →' : ''}`)),
    ]),
    stages.map((box, i) => drawInstruction(cell(inset(box, 3), instructions), cycle, loop, i)),
    executed?.guess &&
      label(
        cell(stages[PENALTY]!, row.notes),
        bold(executed.isWrong ? 'wrong guess' : 'right guess'),
      ),
    executed?.isWrong && [
      curve(traceBracket(guessed), { paint: 'bad', isBold: true }),
      label(cell(guessed, row.notes), `fetched on the guess “${executed.guess}”, and discarded`, {
        paint: 'bad',
      }),
    ],
  ];
}

/** Draws the counter's four values, in two groups by the guess that they lead to. */
function drawCounter(canvas: Canvas, area: Box, counter: number): Drawing {
  const halves = canvas.pick(columns, rows)(area, 2, 3);
  const width = canvas.pick(68, 54);
  const groups = ['add', 'skip'].map((guess, i) => {
    const box = halves[i]!;
    const inner = inset(box, 2);
    const parts =
      i === 0 && !canvas.isNarrow
        ? columns(inner, { name: '1fr', values: width })
        : columns(inner, { values: width, name: '1fr' });
    return { guess, box, ...parts };
  });
  const places = groups
    .flatMap(({ values }) => columns(values, 2))
    .map((place) => boxAt(place, COUNTER));
  return [
    groups.map(({ guess, box, name }) => [
      rectangle(box, { paint: 'sheet', isRound: true }),
      label(name, canvas.pick(`guess “${guess}”`, ['guess', `“${guess}”`]), {
        isBold: predictsTaken(counter) === (guess === 'skip'),
        lineHeight: 15,
      }),
    ]),
    places.map((box, value) => value !== counter && card(box, `${value}`, { isRound: true })),
    card(places[counter]!, `${counter}`, {
      paint: 'active',
      isRound: true,
      isBold: true,
      id: 'counter',
    }),
  ];
}

function drawPredictor(
  canvas: Canvas,
  box: Box,
  { config, cycle }: PipelineState,
  { fetched }: Loop,
): Drawing {
  const [text, values] = canvas.pick(columns(inset(box, 7), 2), rows(inset(box, 3), [47, '1fr']));
  const counter = fetched[Math.min(cycle, fetched.length) - 1]?.counter ?? FIRST_COUNTER;
  const [heading, note] = PREDICTOR_TEXTS[config.hasBranch ? 'branch' : 'cmov'][canvas.layout];
  return [
    rectangle(box, { paint: 'well' }),
    label(inset(text, 2), [bold(heading), note], { anchor: 'start' }),
    config.hasBranch && drawCounter(canvas, values, counter),
  ];
}

function drawStrip(
  canvas: Canvas,
  area: Box,
  { name, values, fetched }: Loop,
  cycle: number,
  cycleCount: number,
): Drawing {
  const row = rows(area, { title: 22, values: '1fr', strip: 28 });
  const cycles = columns(row.strip, cycleCount);
  const next = fetched.findIndex(({ discardedAt }, i) => (discardedAt ?? i + 1) > cycle);
  const wrong = formatCount(countWrong(fetched, cycle), 'wrong guess', 'wrong guesses');
  const status =
    cycle < fetched.length
      ? `still running in cycle ${cycle}`
      : bold(`done in ${fetched.length} cycles`, 'good');
  return [
    label(row.title, cycle > 0 ? `${name}: ${wrong}` : `${name} order`, HEADING),
    cycle > 0 && label(row.title, status, { anchor: 'end', paint: 'soft' }),
    rectangle(row.strip, { paint: 'well' }),
    cycle <= 0 &&
      !canvas.isNarrow &&
      label(row.values, values.join(', '), { anchor: 'start', paint: 'soft' }),
    (next < 0 ? fetched : fetched.slice(0, next)).map(({ name, discardedAt, item }, i) => {
      const box = inset(cycles[i]!, 1, 0);
      if (discardedAt) return rectangle(inset(box, 0, 5), { paint: 'bad' });
      return [
        rectangle(box, { paint: 'dark' }),
        !canvas.isNarrow &&
          name === 'load' &&
          label(cell(box.x, row.values), `${values[item]}`, {
            anchor: 'start',
            isBold: values[item]! >= THRESHOLD,
          }),
      ];
    }),
  ];
}

export function drawPipeline(canvas: Canvas, state: PipelineState): Drawing {
  const loops = listLoops(state.config);
  const row = rows(
    canvas,
    { top: 124, middle: canvas.pick(48, 122), strips: '1fr', axis: 24 },
    canvas.pick(10, 2),
  );
  const { code, aside } = columns(row.top, { code: 216, aside: '1fr' }, canvas.pick(12, 4));
  const strips = rows(row.strips, loops.length, canvas.pick(8, 0));
  const cycleCount = Math.max(MIN_CYCLES, loops[0].fetched.length);
  return [
    drawCode(canvas, code, state, loops[0]),
    drawStages(canvas.pick(aside, row.middle), state.cycle, loops[0]),
    drawPredictor(canvas, canvas.pick(row.middle, aside), state, loops[0]),
    loops.map((loop, i) => drawStrip(canvas, strips[i]!, loop, state.cycle, cycleCount)),
    axis(scaleLinear([0, cycleCount], xRange(canvas)), inset(row.strips, 0, -4), 'bottom', {
      ticks: [20, 40, 60],
      format: (cycle) => `${cycle} cycles`,
    }),
  ];
}
