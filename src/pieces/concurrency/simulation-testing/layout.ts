import { formatCount } from '#core/format.ts';
import {
  arrow,
  badge,
  box,
  card,
  type Layout,
  label,
  line,
  type Position,
  type Shape,
  SKETCH_WIDTH,
  shade,
} from '#drawing/sketch/sketch.ts';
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

const TOP = 44;
const BOTTOM = 324;
const HEADING = { anchor: 'start', isBold: true } as const;
const SHORT_WORDS: Readonly<Record<string, string>> = { request: 'req.', deliver: 'del.' };

const PICK_NOTES = [
  'Each picks one possible event.',
  'The first run and the replay pick these events.',
  'With a real clock, they pick from shorter lists.',
];

const getRowY = (step: number, pitch: number): number =>
  step < 0 ? TOP + 2 : TOP + (step + 0.5) * pitch;

function drawPicks(state: ReplayState, run: number, width: number, pitch: number): Shape[] {
  const done = listSteps(state, run).length;
  return listAllSteps(state, run)
    .slice(0, Math.max(done, 1))
    .flatMap((step, row) => {
      const y = getRowY(row, pitch);
      const cell = width / step.events.length;
      const isCurrent = row === state.done - 1;
      const pickedPaint = isCurrent ? 'active' : 'dark';
      const cards = step.events.map((event, i) =>
        card(
          [36 + (i + 0.5) * cell, y],
          [cell - 2, Math.min(38, pitch - 1)],
          nameEvent(event)
            .split(' ')
            .map((word) => (cell < 46 && SHORT_WORDS[word]) || word),
          { paint: row < done && event === step.picked ? pickedPaint : 'plain' },
        ),
      );
      if (row >= done) return cards;
      const x = 36 + step.number * width;
      return [
        ...cards,
        label([2, y], formatNumber(step), HEADING),
        ...(pitch > 45 ? [shade(`M${x} ${y - 16}l-6-11h12z`, { paint: 'dark' })] : []),
      ];
    });
}

function drawRun(state: ReplayState, run: number, client: number, pitch: number): Shape[] {
  const server = client + 66;
  const middle = client + 33;
  const steps = listSteps(state, run);
  const getOrigin = ({ kind, sentAt }: Message): Position => [
    kind === 'request' ? client : server,
    getRowY(sentAt, pitch) + (sentAt < 0 ? 0 : 10),
  ];
  const shapes = [
    label([middle, 10], RUN_NAMES[run]!, { isBold: true }),
    label([client, 31], 'client'),
    label([server, 31], 'server'),
    ...[client, server].map((x) => line([x, TOP], [x, BOTTOM], { paint: 'soft' })),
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
      shapes.push(card([client, y], [42, 20], ['retry'], { isRound: true }));
      continue;
    }
    const origin = getOrigin(picked.message);
    const style = { isBold: true, id: `message ${run} ${picked.message.sentAt}` };
    const lostAt: Position = [(origin[0] + middle) / 2, y];
    if (picked.type === 'drop')
      shapes.push(line(origin, lostAt, { ...style, paint: 'bad' }), badge(lostAt, 'cross'));
    else if (picked.message.kind === 'reply')
      shapes.push(arrow(origin, [client + 2, y], { ...style, paint: 'good' }));
    else
      shapes.push(
        arrow(origin, [server - 2, y - 13], style),
        card([server, y], [52, 20], [formatCount(seats, 'seat')], {
          paint: seats > 1 ? 'failed' : 'plain',
        }),
      );
  }
  if (run === REAL_CLOCK && isComplete(state, run) && steps.length * pitch < 168)
    shapes.push(
      card(
        [middle, BOTTOM - 82],
        [118, 62],
        ['Until the timer', 'is due, no number', 'picks “time out”.'],
        {
          paint: 'sheet',
        },
      ),
    );
  return shapes;
}

function drawVerdict(state: ReplayState, run: number, layout: Layout): Shape {
  const steps = listSteps(state, run);
  const verdict = hasFailed(steps) ? 'fails' : 'passes';
  const text =
    layout === 'wide'
      ? `${verdict}: ${formatCount(steps.at(-1)!.seats, 'seat')}`
      : `${RUN_NAMES[run]} ${verdict}`;
  return card(
    [layout === 'wide' ? 384 + run * 127 : 58 + run * 117, BOTTOM + 16],
    [113, 24],
    [text],
    { paint: hasFailed(steps) ? 'failed' : 'done', isBold: true },
  );
}

export function layOutRuns(state: ReplayState, layout: Layout): Shape[] {
  const runs = [...RUN_NAMES.keys()];
  const rows = Math.max(4, ...runs.map((run) => listAllSteps(state, run).length));
  const pitch = (BOTTOM - TOP) / rows;
  const shapes = [
    ...Array.from({ length: rows >> 1 }, (_, i) =>
      box([0, TOP + (2 * i + 1) * pitch], [SKETCH_WIDTH[layout], pitch], { paint: 'well' }),
    ),
    ...runs.filter((run) => isComplete(state, run)).map((run) => drawVerdict(state, run, layout)),
    ...(isComplete(state, 0) ? drawSeeds(state, layout) : []),
  ];
  // A phone has room for the picks and the current run, or for all runs once they have ended.
  if (layout === 'narrow' && isComplete(state, REAL_CLOCK))
    return [...shapes, ...runs.flatMap((run) => drawRun(state, run, 22 + run * 117, pitch))];
  const picks = layout === 'narrow' || state.run === REAL_CLOCK ? state.run : 0;
  shapes.push(
    label([2, 10], `Seed ${state.config.seed} gives the random numbers.`, HEADING),
    label([2, 27], PICK_NOTES[layout === 'wide' ? state.run : 0]!, {
      anchor: 'start',
      paint: 'soft',
    }),
  );
  if (layout === 'narrow')
    return [
      ...shapes,
      ...drawPicks(state, picks, 196, pitch),
      ...drawRun(state, state.run, 256, pitch),
    ];
  return [
    ...shapes,
    ...drawPicks(state, picks, 282, pitch),
    ...runs.slice(0, state.run + 1).flatMap((run) => drawRun(state, run, 351 + run * 127, pitch)),
    label([2, BOTTOM + 16], 'The test: one booking takes at most one seat.', HEADING),
  ];
}
