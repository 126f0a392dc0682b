import type { Paint } from '#drawing/paints.ts';
import { boxAt, type Point, type Size } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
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
import { drawGeneral } from '../general.ts';
import {
  BACKUPS,
  CLIENT,
  countMatching,
  getAccepted,
  hasDiverged,
  hasFinished,
  listExecuting,
  listHonest,
  listMessages,
  listPrepared,
  type PbftState,
  PHASES,
  type Phase,
  PRIMARY,
  REPLIES_NEEDED,
} from './model.ts';

const RESULT_BUTTON: Size = [48, 44];
export const HEIGHT = 400;
const COLOURS = { x: 'a', y: 'b' } as const;
/** Time runs to the right, or down on a phone. `bounds` separate the phases. */
const GEOMETRY = {
  wide: { bounds: [66, 146, 264, 434, 604, 704], client: 58, pitch: 68 },
  narrow: { bounds: [64, 106, 172, 260, 348, 404], client: 40, pitch: 69 },
} as const;

const orient = (canvas: Canvas, time: number, across: number): Point =>
  canvas.pick([time, across], [across, time]);
const locate = (canvas: Canvas, time: number, party: number): Point =>
  orient(
    canvas,
    time,
    GEOMETRY[canvas.layout].client + (party - CLIENT) * GEOMETRY[canvas.layout].pitch,
  );

function placePhase(canvas: Canvas, phase: Phase) {
  const index = PHASES.indexOf(phase);
  const [start, end] = [
    GEOMETRY[canvas.layout].bounds[index]!,
    GEOMETRY[canvas.layout].bounds[index + 1]! - 4,
  ];
  const size: Size = [index < 2 ? 34 : 64, 22];
  const length = size[canvas.pick(0, 1)];
  return { start, end, size, tips: end - length - 6, results: end - length / 2 - 3 };
}

/** What a party has at the end of a phase. */
type Result = readonly [party: number, text: string, paint: Paint];

export function listResults(state: PbftState, phase: Phase): Result[] {
  const { proposals, isLying } = state;
  const count = (replica: number): string =>
    `${countMatching(state, phase, replica)} for ${proposals[replica]}`;
  switch (phase) {
    case 'request':
      return [[PRIMARY, isLying ? 'x, y' : 'x', 'plain']];
    case 'pre-prepare':
      return BACKUPS.map((each) => [each, proposals[each]!, COLOURS[proposals[each]!]]);
    case 'prepare':
      return listHonest(state).map((each) =>
        listPrepared(state).includes(each)
          ? [each, count(each), 'done']
          : [each, count(each), 'bad'],
      );
    case 'commit':
      return listHonest(state).map((each) =>
        listExecuting(state).includes(each)
          ? [each, count(each), hasDiverged(state) ? 'failed' : 'done']
          : [each, 'waits', 'plain'],
      );
    case 'reply':
      return [[CLIENT, `${getAccepted(state)} done`, 'active']];
  }
}

/** Returns the party in whose lane a phone shows the name of a phase. */
const getNameLane = (phase: Phase): number =>
  phase === 'request' || phase === 'reply' ? BACKUPS.at(-1)! : CLIENT;

function drawBackground(canvas: Canvas, { config }: PbftState, phase: Phase): Drawing {
  const { start, end } = placePhase(canvas, phase);
  const sheet = rectangle(
    canvas.turnBox({ ...canvas.turnBox(canvas), x: start, width: end - start }),
    { paint: 'sheet' },
  );
  const needed = {
    request: 0,
    'pre-prepare': 0,
    prepare: config.quorum - 1,
    commit: config.quorum,
    reply: REPLIES_NEEDED,
  }[phase];
  const lines = needed > 0 ? [phase, `needs ${needed}`] : [phase];
  const [narrowX] = locate(canvas, start, getNameLane(phase));
  const at = (row: number): Point =>
    canvas.pick([(start + end) / 2, 16 + row * 362], [narrowX, start + 24 + row * 16]);
  return [sheet, lines.map((text, row) => label(at(row), text, { isBold: row === 0 }))];
}

function drawTraffic(canvas: Canvas, state: PbftState, phase: Phase): Drawing {
  const { start, tips, results, size } = placePhase(canvas, phase);
  const before = PHASES[PHASES.indexOf(phase) - 1];
  const sender = (party: number): number => (phase === 'pre-prepare' ? PRIMARY : party);
  return [
    listMessages(state, phase)
      .filter(({ from, to }) => from !== to)
      .map(({ from, to, request }) => {
        const [x, y] = locate(canvas, to === CLIENT ? results : tips, to);
        const replyTip: Point = canvas.pick(
          [x + from * 14 - 21, y + 15],
          [x + 36, y + from * 6 - 9],
        );
        return arrow(locate(canvas, start + 3, from), to === CLIENT ? replyTip : [x, y], {
          paint: COLOURS[request],
          isDashed: request === 'y',
        });
      }),
    listResults(state, phase).map(([party, text, paint]) =>
      card(boxAt(locate(canvas, results, party), size), text, {
        paint,
        isBold: true,
        id: `${phase} ${party}`,
        from: before && `${before} ${sender(party)}`,
      }),
    ),
  ];
}

/** Lists the stretches of a lifeline. On a phone, it leaves gaps for the names of the phases. */
function listLifeline(
  canvas: Canvas,
  party: number,
  finished: number,
): (readonly [number, number])[] {
  if (!canvas.isNarrow) return [[46, canvas.width]];
  const { bounds } = GEOMETRY.narrow;
  return PHASES.flatMap((phase, i): (readonly [number, number])[] => {
    const [start, end] = [bounds[i]!, Math.min(bounds[i + 1]!, HEIGHT)];
    if (i >= finished || party !== getNameLane(phase)) return [[start, end]];
    return party === CLIENT
      ? [
          [start, start + 12],
          [start + 52, end],
        ]
      : [];
  });
}

function drawParty(canvas: Canvas, { isLying, finished }: PbftState, party: number): Drawing {
  const [x, y] = locate(canvas, 28, party);
  return [
    listLifeline(canvas, party, finished).map(([start, end]) =>
      line(locate(canvas, start, party), locate(canvas, end, party), { paint: 'soft' }),
    ),
    party === CLIENT
      ? [machine([x, y], '')]
      : drawGeneral([x, y], party, isLying && party === PRIMARY),
    label([x, y + 27], ['client', 'primary'][party - CLIENT] ?? 'backup'),
  ];
}

export function drawPbft(canvas: Canvas, state: PbftState): Drawing {
  const phases = PHASES.slice(0, state.finished);
  return [
    phases.map((phase) => drawBackground(canvas, state, phase)),
    [CLIENT, PRIMARY, ...BACKUPS].map((party) => drawParty(canvas, state, party)),
    phases.map((phase) => drawTraffic(canvas, state, phase)),
  ];
}

export function drawButtons(canvas: Canvas, state: PbftState): Drawing {
  if (!hasFinished(state, 'pre-prepare')) return [];
  const { results } = placePhase(canvas, 'pre-prepare');
  return BACKUPS.map((replica) =>
    button(boxAt(locate(canvas, results, replica), RESULT_BUTTON), { type: 'flip', replica }),
  );
}
