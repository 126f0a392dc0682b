import { formatCount } from '#core/format.ts';
import { boxAt, inset, inside, type Point, type Size } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  badge,
  card,
  type Drawing,
  label,
  line,
  rectangle,
  type Shape,
  shade,
} from '#drawing/sketch/shapes.ts';
import { firstThatFits } from '#drawing/sketch/text.ts';
import {
  formatNumber,
  isComplete,
  listAllSteps,
  listSteps,
  nameEvent,
  REAL_CLOCK,
  type ReplayState,
  RUN_NAMES,
} from './engine.ts';
import { FIRST_REQUEST, hasFailed, type Message } from './model.ts';
import { drawSeeds } from './seed-tiles.ts';

const NUMBER_WIDTH = 36;
/** Distance between a run's client and server. */
const RUN_WIDTH = 66;
const RETRY: Size = [42, 20];
const SEATS: Size = [52, 20];
const TIMER_NOTE: Size = [118, 62];
const VERDICT: Size = [113, 24];
const TOP = 44;
const BOTTOM = 324;
const HEADING = { anchor: 'start', isBold: true } as const;
const SHORT_WORDS: Readonly<Record<string, string>> = { request: 'req.', deliver: 'del.' };

const PICK_NOTES = [
  'Each picks one possible event.',
  'The first run and the replay pick these events.',
  'With a real clock, they pick from shorter lists.',
];

const listWords = (event: Parameters<typeof nameEvent>[0]): string[] => nameEvent(event).split(' ');

const getClientX = ({ pick }: Canvas, run: number): number => pick(351, 22) + run * pick(127, 117);

const getRowY = (step: number, pitch: number): number =>
  step < 0 ? TOP + 2 : TOP + (step + 0.5) * pitch;

function drawPicks(state: ReplayState, run: number, width: number, pitch: number): Drawing {
  const done = listSteps(state, run).length;
  return listAllSteps(state, run)
    .slice(0, Math.max(done, 1))
    .map((step, row) => {
      const y = getRowY(row, pitch);
      const cell = width / step.events.length;
      const isCurrent = row === state.done - 1;
      const pickedPaint = isCurrent ? 'active' : 'dark';
      const cards = step.events.map((event, i) =>
        card(
          boxAt([NUMBER_WIDTH + (i + 0.5) * cell, y], [cell - 2, Math.min(38, pitch - 1)]),
          firstThatFits(
            listWords(event),
            listWords(event).map((word) => SHORT_WORDS[word] ?? word),
          ),
          { paint: row < done && event === step.picked ? pickedPaint : 'plain' },
        ),
      );
      if (row >= done) return cards;
      const x = NUMBER_WIDTH + step.number * width;
      return [
        cards,
        label([2, y], formatNumber(step), HEADING),
        pitch > 45 && shade(`M${x} ${y - 16}l-6-11h12z`, { paint: 'dark' }),
      ];
    });
}

function drawRun(state: ReplayState, run: number, client: number, pitch: number): Drawing {
  const server = client + RUN_WIDTH;
  const middle = client + RUN_WIDTH / 2;
  const steps = listSteps(state, run);
  const getOrigin = ({ kind, sentAt }: Message): Point => [
    kind === 'request' ? client : server,
    getRowY(sentAt, pitch) + (sentAt < 0 ? 0 : 10),
  ];
  const shapes: Drawing[] = [
    label([middle, 10], RUN_NAMES[run]!, { isBold: true }),
    label([client, 31], 'client'),
    label([server, 31], 'server'),
    [client, server].map((x) => line([x, TOP], [x, BOTTOM], { paint: 'soft' })),
  ];
  for (const message of isComplete(state, run) ? [] : (steps.at(-1)?.messages ?? [FIRST_REQUEST])) {
    const origin = getOrigin(message);
    shapes.push(
      arrow(origin, [middle, origin[1] + 14], {
        isDashed: true,
        id: `message ${run} ${message.sentAt}`,
      }),
    );
  }
  for (const [row, { picked, seats }] of steps.entries()) {
    const y = getRowY(row, pitch);
    if (picked.type === 'timeout') {
      shapes.push(card(boxAt([client, y], RETRY), 'retry', { isRound: true }));
      continue;
    }
    const origin = getOrigin(picked.message);
    const style = { isBold: true, id: `message ${run} ${picked.message.sentAt}` };
    const lostAt: Point = [(origin[0] + middle) / 2, y];
    if (picked.type === 'drop')
      shapes.push(line(origin, lostAt, { ...style, paint: 'bad' }), badge(lostAt, 'cross'));
    else if (picked.message.kind === 'reply')
      shapes.push(arrow(origin, [client + 2, y], { ...style, paint: 'good' }));
    else
      shapes.push(
        arrow(origin, [server - 2, y - 13], style),
        card(boxAt([server, y], SEATS), formatCount(seats, 'seat'), {
          paint: seats > 1 ? 'failed' : 'plain',
        }),
      );
  }
  if (run === REAL_CLOCK && isComplete(state, run) && steps.length * pitch < 168)
    shapes.push(
      card(
        boxAt([middle, BOTTOM - 82], TIMER_NOTE),
        ['Until the timer', 'is due, no number', 'picks “time out”.'],
        { paint: 'sheet' },
      ),
    );
  return shapes;
}

function drawVerdict(canvas: Canvas, state: ReplayState, run: number): Shape {
  const steps = listSteps(state, run);
  const verdict = hasFailed(steps) ? 'fails' : 'passes';
  const text = canvas.pick(
    `${verdict}: ${formatCount(steps.at(-1)!.seats, 'seat')}`,
    `${RUN_NAMES[run]} ${verdict}`,
  );
  return card(
    boxAt([getClientX(canvas, run) + RUN_WIDTH / 2 + canvas.pick(0, 3), BOTTOM + 16], VERDICT),
    text,
    { paint: hasFailed(steps) ? 'failed' : 'done', isBold: true },
  );
}

export function drawRuns(canvas: Canvas, state: ReplayState): Drawing {
  const runs = [...RUN_NAMES.keys()];
  const rows = Math.max(4, ...runs.map((run) => listAllSteps(state, run).length));
  const pitch = (BOTTOM - TOP) / rows;
  const shapes: Drawing[] = [
    Array.from({ length: rows >> 1 }, (_, i) =>
      rectangle(
        { x: 0, y: TOP + (2 * i + 1) * pitch, width: canvas.width, height: pitch },
        { paint: 'well' },
      ),
    ),
    runs.filter((run) => isComplete(state, run)).map((run) => drawVerdict(canvas, state, run)),
    isComplete(state, 0) &&
      drawSeeds(canvas, inside(inset(canvas, 0, 2), 'bottom', [canvas.width, 32]), state),
  ];
  // A phone has room for the picks and the current run, or for all runs once they have ended.
  if (canvas.isNarrow && isComplete(state, REAL_CLOCK))
    return [shapes, runs.map((run) => drawRun(state, run, getClientX(canvas, run), pitch))];
  const picks = canvas.isNarrow || state.run === REAL_CLOCK ? state.run : 0;
  shapes.push(
    label([2, 10], `Seed ${state.config.seed} gives the random numbers.`, HEADING),
    label([2, 27], PICK_NOTES[canvas.pick(state.run, 0)]!, { anchor: 'start', paint: 'soft' }),
  );
  if (canvas.isNarrow)
    return [shapes, drawPicks(state, picks, 196, pitch), drawRun(state, state.run, 256, pitch)];
  return [
    shapes,
    drawPicks(state, picks, 282, pitch),
    runs.slice(0, state.run + 1).map((run) => drawRun(state, run, getClientX(canvas, run), pitch)),
    label([2, BOTTOM + 16], 'The test: one booking takes at most one seat.', HEADING),
  ];
}
