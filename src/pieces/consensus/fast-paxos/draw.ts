import { scaleLinear } from 'd3-scale';
import { boxAt, columns, inset, type Size, xRange } from '#drawing/sketch/boxes.ts';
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
import { bold } from '#drawing/sketch/text.ts';
import {
  getQuorums,
  isLearned,
  listHops,
  MODES,
  type Mode,
  type RaceState,
  tally,
  type Value,
} from './engine.ts';

const VALUE: Size = [20, 22];
const LEARNED_VALUE: Size = [24, 24];
const DELAY: Size = [51, 20];
const COLLISION: Size = [128, 22];
const VOTE_BUTTON: Size = [44, 30];
export const TITLES = {
  classic: 'Classic Paxos',
  fast: 'Fast Paxos',
  race: 'Fast Paxos, two clients',
};
const ROWS = {
  title: 26,
  client: 62,
  collision: 77,
  leader: 104,
  heading: 130,
  firstAcceptor: 156,
  lastAcceptor: 280,
  rival: 318,
  delays: 347,
  total: 371,
};
const DELAY_PITCH = 54;
const PAINT = { green: 'good', blue: 'a' } as const;
const LEARNED_PAINT = { green: 'done', blue: 'dark' } as const;

const getAcceptorY = ({ votes }: RaceState, i: number): number =>
  scaleLinear([0, votes.length - 1], [ROWS.firstAcceptor, ROWS.lastAcceptor])(i);

function getPanel(canvas: Canvas, mode: Mode) {
  const { runs } = columns(canvas, { names: 92, runs: '1fr', margin: 2 });
  const panel = canvas.pick(columns(runs, { classic: 196, fast: 144, race: '1fr' }, 6)[mode], runs);
  return { panel, toX: (delay: number) => panel.x + 18 + delay * DELAY_PITCH };
}

function drawMessages(canvas: Canvas, state: RaceState, mode: Mode): Drawing {
  const { toX } = getPanel(canvas, mode);
  const winner = mode === 'race' ? tally(state).winner : 'green';
  const shapes: Drawing[] = [];
  const addValue = (delay: number, y: number, value: Value, from?: string) => {
    const id = `${mode} ${delay} ${y}`;
    shapes.push(
      card(boxAt([toX(delay), y], VALUE), value.charAt(0), {
        paint: PAINT[value],
        isRound: value === 'blue',
        id,
        from,
      }),
    );
    return { id, y, value };
  };
  let senders = [addValue(0, ROWS.client, 'green')];
  if (mode === 'race') senders.push(addValue(0, ROWS.rival, 'blue'));
  for (const [delay, hop] of listHops(state, mode).slice(0, state.delays[mode]).entries()) {
    const [start, end] = [toX(delay) + 10, toX(delay + 1) - 11];
    if (hop === 'acceptors') {
      senders = state.votes.map((vote, i) => {
        const { id, y, value } = senders.find((each) => each.value === vote) ?? senders[0]!;
        shapes.push(arrow([start, y], [end, getAcceptorY(state, i)], { paint: PAINT[value] }));
        return addValue(delay + 1, getAcceptorY(state, i), value, id);
      });
      continue;
    }
    const quorum = getQuorums(state.config)[delay === 1 ? 'fast' : 'classic'];
    const counted =
      hop === 'leader' ? senders : senders.filter(({ value }) => value === winner).slice(0, quorum);
    for (const sender of senders)
      shapes.push(
        line(
          [start, sender.y],
          [end, ROWS[hop]],
          counted.includes(sender) ? {} : { paint: 'soft', isDashed: true },
        ),
      );
    const from = counted[0]!.id;
    if (hop === 'leader') senders = [addValue(delay + 1, ROWS.leader, winner, from)];
    else
      shapes.push(
        card(boxAt([toX(delay + 1), ROWS.client], LEARNED_VALUE), winner.charAt(0), {
          paint: LEARNED_PAINT[winner],
          isBold: true,
          id: `${mode} result`,
          from,
        }),
      );
  }
  return shapes;
}

function drawPanel(canvas: Canvas, state: RaceState, mode: Mode, rows: readonly number[]): Drawing {
  const { panel, toX } = getPanel(canvas, mode);
  const [left, right] = xRange(inset(panel, 7));
  const quorum = getQuorums(state.config)[mode === 'classic' ? 'classic' : 'fast'];
  const delays = state.delays[mode];
  const isRecovering = mode === 'race' && delays > 1 && tally(state).hasCollided;
  return [
    rectangle(panel, { paint: 'sheet' }),
    label(
      [left, ROWS.title],
      [bold(TITLES[mode], 'plain'), `needs ${quorum} of ${state.votes.length} votes`],
      { anchor: 'start', paint: 'soft', lineHeight: 20 },
    ),
    rows.map((y) => line([left, y], [right, y], { paint: 'sheet' })),
    drawMessages(canvas, state, mode),
    listHops(state, mode)
      .slice(0, delays)
      .map((_, i) =>
        card(boxAt([toX(i + 0.5), ROWS.delays], DELAY), `${i + 1}`, {
          paint: isRecovering && i > 1 ? 'active' : 'data',
        }),
      ),
    isRecovering &&
      card(boxAt([toX(2), ROWS.collision], COLLISION), `${tally(state).score}: collision`, {
        paint: 'bad',
        isBold: true,
      }),
    isLearned(state, mode) &&
      label([(left + right) / 2, ROWS.total], `${delays} message delays`, {
        isBold: true,
        paint: isRecovering ? 'bad' : 'plain',
      }),
  ];
}

const listShown = (canvas: Canvas, state: RaceState): Mode[] =>
  MODES.filter((mode) => mode === state.mode || (!canvas.isNarrow && state.delays[mode] > 0));

export function drawRace(canvas: Canvas, state: RaceState): Drawing {
  const shown = listShown(canvas, state);
  const parties = [
    { name: 'Client 1', y: ROWS.client },
    { name: 'Leader', y: ROWS.leader },
    ...state.votes.map((_, i) => ({ name: `R${i}`, y: getAcceptorY(state, i) })),
  ];
  if (shown.includes('race')) parties.push({ name: 'Client 2', y: ROWS.rival });
  return [
    parties.map(({ name, y }) => [
      machine([15, y], ''),
      label([33, y], name, { anchor: 'start', isBold: true }),
    ]),
    label([2, ROWS.heading], 'Acceptors', { anchor: 'start', paint: 'soft' }),
    MODES.filter((mode) => !canvas.isNarrow && !shown.includes(mode)).map((mode) =>
      card(inset(getPanel(canvas, mode).panel, 0, 1), `Later: ${TITLES[mode]}`, {
        paint: 'soft',
        isDashed: true,
      }),
    ),
    shown.map((mode) =>
      drawPanel(
        canvas,
        state,
        mode,
        parties.map(({ y }) => y),
      ),
    ),
  ];
}

export function drawButtons(canvas: Canvas, state: RaceState): Drawing {
  if (!listShown(canvas, state).includes('race')) return [];
  return state.votes.map((_, acceptor) =>
    button(boxAt([getPanel(canvas, 'race').toX(1), getAcceptorY(state, acceptor)], VOTE_BUTTON), {
      type: 'swap',
      acceptor,
    }),
  );
}
