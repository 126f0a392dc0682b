import { anchor, type Box, boxAt, centre, inset, rows } from '#drawing/sketch/boxes.ts';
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
import type { VotingName } from '../../engine/protocols/voting.ts';
import { flpEngine } from '../../engine/run/engine.ts';
import type { FlpAction, FlpState, SentMessage } from '../../engine/run/types.ts';
import { deliver } from '../../engine/voting/actions.ts';
import { VOTING_RULES } from '../../engine/voting/captions.ts';
import {
  findDueVote,
  getValue,
  hasCounted,
  hasRounds,
  listInFlight,
  splitArrivals,
  toRoute,
} from '../../engine/voting/round.ts';
import { drawCard, drawCountedVotes, getVoteId } from './draw-count.ts';
import { drawRounds } from './draw-rounds.ts';
import { drawSale } from './draw-sale.ts';
import { layOutSquare, type SquareLayout, traceWire } from './square-layout.ts';
import { drawSymbol, getPaint } from './symbols.ts';

export interface SquareView {
  readonly state: FlpState;
  /** State for the parts that change only when this step's votes have arrived. */
  readonly held: FlpState;
  /** Vote that this step has delivered, if it has delivered only one. */
  readonly newest: SentMessage | undefined;
  /** Action that a hint suggests. */
  readonly hint: FlpAction | null;
  /** Actions that get a button in the middle of the square. */
  readonly offers: readonly FlpAction[];
  /** Whether a press on a process crashes it. */
  readonly canCrash: boolean;
}

/** Side of the button of a vote or a process, in CSS pixels. */
const TARGET = 46;

const isSameRound = ({ state, held }: SquareView): boolean =>
  held.round!.number === state.round!.number;

/** Draws four processes on a square, with the votes of one round on the wires between them. */
export function drawSquare(canvas: Canvas, view: SquareView): Drawing {
  const { state, held, newest, offers } = view;
  const layout = layOutSquare(canvas, hasRounds(state));
  return [
    state.round!.number > 0 && drawRule(canvas, layout.rule, state),
    drawWires(canvas, layout, held),
    layout.cards.map((box, p) => drawCard(canvas, box, held, p)),
    layout.machines.map((place, p) =>
      machine(place, `p${p}`, {
        width: layout.machineWidth,
        isSilent: state.stopped[p],
        paint: state.stopped[p] ? 'soft' : 'plain',
        id: `p${p}`,
        part: false,
      }),
    ),
    hasRounds(state) && drawRounds(canvas, layout.band, isSameRound(view) ? held : state),
    drawSale(canvas, layout, held, offers.length === 0),
    layout.cards.map((box, p) => drawCountedVotes(canvas, box, state, p, newest)),
    listInFlight(state).map((vote) => drawMessage(canvas, layout, view, vote)),
    drawOffers(layout, state, offers),
    view.canCrash &&
      layout.machines.map((place, p) =>
        button(boxAt(place, [TARGET, TARGET]), { type: 'stop', p }, { name: `Crash p${p}` }),
      ),
  ];
}

function drawRule(canvas: Canvas, box: Box, { config }: FlpState): Drawing {
  const [count, ...rest] = VOTING_RULES[config.protocol.name as VotingName];
  const isShort = canvas.isNarrow && rest.length > 1;
  const lines = canvas.isNarrow
    ? [bold(isShort ? `${count} ${rest[0]}` : count), bold(rest.at(-1)!)]
    : [count, ...rest].join(' ');
  return label(canvas.isNarrow ? anchor(box, 'left') : box, lines, {
    anchor: 'start',
    lineHeight: 15,
    isLarge: !canvas.isNarrow,
  });
}

/**
 * A vote in flight has a dashed trail. Unless the seat is drawn, a counted vote leaves an arrow
 * in its colour, and a late one a grey arrow.
 */
function drawWires(canvas: Canvas, layout: SquareLayout, state: FlpState): Drawing {
  const trace = (vote: SentMessage) => traceWire(canvas, layout, toRoute(vote));
  if (state.round!.number === 0)
    return layout.machines.map((from, p) =>
      layout.machines.slice(p + 1).map((to) => line(from, to, { paint: 'sheet' })),
    );
  return [
    state.round!.arrived.map((vote) => {
      const { start, end } = trace(vote);
      if (state.config.hasCustomers) return arrow(start, end, { paint: 'sheet', thickness: 1 });
      const isCounted = splitArrivals(state, vote.to).counted.includes(vote);
      return arrow(
        start,
        end,
        isCounted
          ? { paint: getPaint(getValue(vote)), thickness: 2 }
          : { paint: 'soft', thickness: 1.5 },
      );
    }),
    listInFlight(state).map((vote) => {
      const { start, stop } = trace(vote);
      return line(start, stop, { paint: getPaint(getValue(vote)), isDashed: true });
    }),
  ];
}

function drawMessage(
  canvas: Canvas,
  layout: SquareLayout,
  view: SquareView,
  vote: SentMessage,
): Drawing {
  const { state, held, hint } = view;
  const { stop, angle } = traceWire(canvas, layout, toRoute(vote));
  const action = deliver([toRoute(vote)]);
  const isLate = isSameRound(view) && hasCounted(held, vote.to);
  const isHinted = vote === findDueVote(state) || JSON.stringify(hint) === JSON.stringify(action);
  return [
    drawSymbol(
      stop,
      { kind: 'message', value: getValue(vote), angle, isLate, isHinted },
      {
        id: getVoteId(state, vote),
        from: `p${vote.from}`,
        part: `p${vote.from} to p${vote.to}, from p${vote.from}`,
      },
    ),
    button(boxAt(stop, [TARGET, TARGET]), action),
  ];
}

function drawOffers(
  { board }: SquareLayout,
  state: FlpState,
  offers: readonly FlpAction[],
): Drawing {
  const [height, gap] = [44, 6];
  const area = boxAt(centre(board), [148, offers.length * (height + gap) - gap]);
  const buttons = rows(area, offers.length, gap).map((box, i) => {
    const action = offers[i]!;
    const paint = i === offers.length - 1 ? 'ink' : 'plain';
    const text = bold(flpEngine.describe(state, action));
    return [
      card(box, text, { paint, isLarge: true, id: action.type, part: false }),
      button(box, action),
    ];
  });
  return offers.length > 0 && [rectangle(inset(area, -gap), { paint: 'sheet' }), buttons];
}
