import { formatList } from '#core/format.ts';
import {
  anchor,
  boxAt,
  cell,
  centre,
  enclose,
  type Place,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
import {
  arrow,
  button,
  card,
  curve,
  type Drawing,
  label,
  rectangle,
  type Shape,
} from '#drawing/sketch/shapes.ts';
import { drawGeneral } from './general.ts';
import {
  getEnds,
  locateOnArrow,
  type Panel,
  placeEntry,
  placeGeneral,
  placeInbox,
  placePanels,
} from './layout.ts';
import {
  B,
  type Battle,
  COMMANDER,
  decide,
  type GeneralsState,
  getMessage,
  isSent,
  judge,
  listGenerals,
  listLoyalLieutenants,
  listSenders,
  listTraitorRoutes,
  looksSame,
  NAMES,
  ROUND,
  type Route,
  type TieRule,
} from './model.ts';

const MESSAGE: Size = [56, 22];
const MESSAGE_BUTTON: Size = [58, 44];
const BRACKET_NOTE: Size = [160, 24];
export const HEIGHT = 380;
const PADDING = 8;
const ROLE_GAP = 30;
const DECISION_GAP = 14;
const VERDICTS = {
  split: 'The loyal generals split.',
  disobeyed: 'A loyal A is disobeyed.',
  agreed: 'The loyal generals agree.',
};

function drawMessage(
  { battle }: Panel,
  route: Route,
  at: Place,
  motion?: { id: string; from?: string },
): Shape {
  const order = getMessage(battle, route);
  return card(boxAt(at, MESSAGE), order, {
    paint: order === 'attack' ? 'dark' : 'plain',
    isRound: order === 'retreat',
    isBold: true,
    ...motion,
  });
}

function drawInbox(panel: Panel, to: number, tie: TieRule): Drawing {
  const { battle, slot } = panel;
  const inbox = placeInbox(panel, to);
  const paint = judge(battle, tie) === 'agreed' ? 'good' : 'bad';
  return [
    card(
      inbox,
      battle.round === ROUND.start ? { text: `${NAMES[to]}’s inbox`, paint: 'plain' } : '',
      { paint: 'soft' },
    ),
    listSenders(battle, to)
      .filter((from) => isSent(battle, from))
      .map((from) => {
        const { sender, message } = placeEntry(panel, { from, to });
        return [
          label(sender, NAMES[from]!, { isBold: true }),
          drawMessage(panel, { from, to }, message, {
            id: `message ${slot} ${from} ${to}`,
            from: `general ${slot} ${from}`,
          }),
        ];
      }),
    battle.round === ROUND.decided &&
      label(anchor(inbox, 'bottom', DECISION_GAP), `${NAMES[to]} ${decide(battle, tie, to)}s`, {
        id: `decision ${slot} ${to}`,
        paint,
        isBold: true,
      }),
  ];
}

function drawRoute(panel: Panel, route: Route): Drawing {
  const isTraitor = panel.battle.traitors.includes(route.from);
  const at = locateOnArrow(panel, route);
  return [
    arrow(...getEnds(panel, route), { paint: isTraitor ? 'bad' : 'plain', isBold: isTraitor }),
    at && drawMessage(panel, route, at),
  ];
}

function drawRole(panel: Panel, general: number): Shape {
  const place = anchor(centre(placeGeneral(panel, general)), 'bottom', ROLE_GAP);
  return label(place, general === COMMANDER ? 'commander' : 'lieutenant', { isBold: true });
}

export function describeTraitors({ traitors }: Battle): string {
  if (traitors.length === 0) return 'All are loyal';
  return `${formatList(traitors.map((each) => NAMES[each]!))} ${traitors.length > 1 ? 'are traitors' : 'is the traitor'}`;
}

function drawPanel(panel: Panel, tie: TieRule): Drawing {
  const { battle, row, slot, isInboxOnly } = panel;
  const headings = [
    label(
      anchor(row.title, 'left', -PADDING),
      isInboxOnly ? 'Earlier run' : `${battle.generals === 3 ? 'Three' : 'Four'} generals`,
      { anchor: 'start', isBold: true },
    ),
    label(anchor(row.traitors, 'left', -PADDING), describeTraitors(battle), {
      anchor: 'start',
      paint: 'soft',
    }),
  ];
  if (isInboxOnly) return [headings, drawInbox(panel, listLoyalLieutenants(battle)[0]!, tie)];
  const generals = listGenerals(battle);
  const routes = generals
    .slice(1)
    .flatMap((to) => listSenders(battle, to).map((from) => ({ from, to })));
  const verdict = judge(battle, tie);
  return [
    headings,
    battle.round === ROUND.start && generals.map((each) => drawRole(panel, each)),
    routes.filter(({ from }) => isSent(battle, from)).map((route) => drawRoute(panel, route)),
    generals.map((each) =>
      drawGeneral(
        centre(placeGeneral(panel, each)),
        each,
        battle.traitors.includes(each),
        `general ${slot} ${each}`,
      ),
    ),
    listLoyalLieutenants(battle).map((each) => drawInbox(panel, each, tie)),
    battle.round === ROUND.decided &&
      label(
        row.verdict,
        verdict === 'agreed' && !battle.traitors.includes(COMMANDER)
          ? 'A loyal A is obeyed.'
          : VERDICTS[verdict],
        { id: `verdict ${slot}`, paint: verdict === 'agreed' ? 'good' : 'bad', isBold: true },
      ),
  ];
}

function drawBracket([first, second]: readonly Panel[]): Drawing {
  if (!first || !second || !looksSame(first.battle, second.battle)) return [];
  const ends = [first, second].map((panel) => centre(placeInbox(panel, B)));
  const bracket = cell(enclose(...ends), first.row.bracket);
  return [
    curve(traceBracket(bracket), { isBold: true }),
    card(boxAt(anchor(bracket, 'bottom'), BRACKET_NOTE), 'B sees no difference', {
      id: 'no difference',
      paint: 'active',
      isBold: true,
    }),
  ];
}

export function drawGenerals(canvas: Canvas, state: GeneralsState): Drawing {
  const panels = placePanels(canvas, state);
  return [
    panels.map(({ box }) => rectangle(box, { paint: 'sheet' })),
    panels.map((panel) => drawPanel(panel, state.config.tie)),
    drawBracket(panels),
  ];
}

export function drawButtons(canvas: Canvas, state: GeneralsState): Drawing {
  const panel = placePanels(canvas, state).at(-1)!;
  return listTraitorRoutes(state.battle)
    .filter(({ from }) => isSent(state.battle, from))
    .map((route) =>
      button(
        boxAt(locateOnArrow(panel, route) ?? placeEntry(panel, route).message, MESSAGE_BUTTON),
        {
          type: 'flip',
          ...route,
        },
      ),
    );
}
