import {
  arrow,
  box,
  card,
  type Layout,
  label,
  line,
  machine,
  type Shape,
  shade,
  type Target,
} from '#drawing/sketch/sketch.ts';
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

export const TITLES = {
  classic: 'Classic Paxos',
  fast: 'Fast Paxos',
  race: 'Fast Paxos, two clients',
};
const PANELS = { classic: [92, 196], fast: [294, 144], race: [444, 254] } as const;
const ROWS = { client: 62, leader: 104, rival: 318 };
const PAINT = { green: 'good', blue: 'a' } as const;
const LEARNED_PAINT = { green: 'done', blue: 'dark' } as const;

const getAcceptorY = ({ votes }: RaceState, i: number): number =>
  156 + (124 * i) / (votes.length - 1);

function getPanel(mode: Mode, layout: Layout) {
  const [left, width] = layout === 'wide' ? PANELS[mode] : ([92, 256] as const);
  return { left, width, toX: (delay: number) => left + 18 + delay * 54 };
}

function drawMessages(state: RaceState, mode: Mode, layout: Layout): Shape[] {
  const { toX } = getPanel(mode, layout);
  const winner = mode === 'race' ? tally(state).winner : 'green';
  const shapes: Shape[] = [];
  const addValue = (delay: number, y: number, value: Value, from?: string) => {
    const id = `${mode} ${delay} ${y}`;
    shapes.push(
      card([toX(delay), y], [20, 22], [value.charAt(0)], {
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
        card([toX(delay + 1), ROWS.client], [24, 24], [winner.charAt(0)], {
          paint: LEARNED_PAINT[winner],
          isBold: true,
          id: `${mode} result`,
          from,
        }),
      );
  }
  return shapes;
}

function drawPanel(state: RaceState, mode: Mode, rows: readonly number[], layout: Layout): Shape[] {
  const { left, width, toX } = getPanel(mode, layout);
  const quorum = getQuorums(state.config)[mode === 'classic' ? 'classic' : 'fast'];
  const delays = state.delays[mode];
  const isRecovering = mode === 'race' && delays > 1 && tally(state).hasCollided;
  return [
    box([left, 0], [width, 384], { paint: 'sheet' }),
    label([left + 8, 16], TITLES[mode], { anchor: 'start', isBold: true }),
    label([left + 8, 36], `needs ${quorum} of ${state.votes.length} votes`, {
      anchor: 'start',
      paint: 'soft',
    }),
    shade(rows.map((y) => `M${left + 6} ${y}h${width - 12}v0.7H${left + 6}z`).join(''), {
      paint: 'data',
    }),
    ...drawMessages(state, mode, layout),
    ...listHops(state, mode)
      .slice(0, delays)
      .map((_, i) =>
        card([toX(i + 0.5), 347], [51, 20], [`${i + 1}`], {
          paint: isRecovering && i > 1 ? 'active' : 'data',
        }),
      ),
    ...(isRecovering
      ? [
          card([toX(2), 77], [128, 22], [`${tally(state).score}: collision`], {
            paint: 'bad',
            isBold: true,
          }),
        ]
      : []),
    ...(isLearned(state, mode)
      ? [
          label([left + width / 2, 371], `${delays} message delays`, {
            isBold: true,
            paint: isRecovering ? 'bad' : 'plain',
          }),
        ]
      : []),
  ];
}

const listShown = (state: RaceState, layout: Layout): Mode[] =>
  MODES.filter((mode) => mode === state.mode || (layout === 'wide' && state.delays[mode] > 0));

export function layOutRace(state: RaceState, layout: Layout): Shape[] {
  const shown = listShown(state, layout);
  const parties = [
    { name: 'Client 1', y: ROWS.client },
    { name: 'Leader', y: ROWS.leader },
    ...state.votes.map((_, i) => ({ name: `R${i}`, y: getAcceptorY(state, i) })),
  ];
  if (shown.includes('race')) parties.push({ name: 'Client 2', y: ROWS.rival });
  return [
    ...parties.flatMap(({ name, y }) => [
      machine([15, y], ''),
      label([33, y], name, { anchor: 'start', isBold: true }),
    ]),
    label([2, 130], 'Acceptors', { anchor: 'start', paint: 'soft' }),
    ...MODES.filter((mode) => layout === 'wide' && !shown.includes(mode)).map((mode) => {
      const { left, width } = getPanel(mode, layout);
      return card([left + width / 2, 192], [width, 382], [`Later: ${TITLES[mode]}`], {
        paint: 'soft',
        isDashed: true,
      });
    }),
    ...shown.flatMap((mode) =>
      drawPanel(
        state,
        mode,
        parties.map(({ y }) => y),
        layout,
      ),
    ),
  ];
}

export function listTargets(state: RaceState, layout: Layout): Target<object>[] {
  if (!listShown(state, layout).includes('race')) return [];
  return state.votes.map((_, acceptor) => ({
    at: [getPanel('race', layout).toX(1), getAcceptorY(state, acceptor)],
    size: [44, 30],
    action: { type: 'swap', acceptor },
  }));
}
