import { formatList } from '#core/format.ts';
import { anchor, beside, between, boxAt, type Point, type Size } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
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

const INBOX_WIDTH = 86;
const [BRACKET_TOP, BRACKET_Y, VERDICT_Y] = [317, 339, 367];
const MESSAGE: Size = [56, 22];
const MESSAGE_BUTTON: Size = [58, 44];
const BRACKET_NOTE: Size = [160, 24];
export const HEIGHT = 380;
const [COMMANDER_Y, LIEUTENANT_Y, INBOX_Y, ROW_HEIGHT] = [76, 186, 234, 26];
const VERDICTS = {
  split: 'The loyal generals split.',
  disobeyed: 'A loyal A is disobeyed.',
  agreed: 'The loyal generals agree.',
};

/** Place of one run in the picture. */
interface Panel {
  readonly battle: Battle;
  readonly slot: number;
  readonly left: number;
  readonly width: number;
}

/** Places the runs, the current one last. A phone shows only B's inbox of an earlier run. */
function placePanels(canvas: Canvas, { battle, earlier }: GeneralsState): Panel[] {
  if (canvas.isNarrow) {
    const left = earlier.length > 0 && battle.generals === 3 ? 106 : 0;
    const current = { battle, slot: earlier.length, left, width: canvas.width - left };
    return left === 0
      ? [current]
      : [{ battle: earlier.at(-1)!, slot: earlier.length - 1, left: 0, width: 100 }, current];
  }
  const pitch = earlier.length === 1 ? 353 : 210;
  return [...earlier, battle].map((each, slot) => ({
    battle: each,
    slot,
    left: slot * pitch,
    width: slot < earlier.length ? pitch - 6 : canvas.width - slot * pitch,
  }));
}

const isInboxOnly = ({ width }: Panel): boolean => width < 200;

function locate(panel: Panel, general: number): Point {
  const { battle, left, width } = panel;
  const middle = left + width / 2;
  if (general === COMMANDER || isInboxOnly(panel)) return [middle, COMMANDER_Y];
  const span = Math.min(width * 0.67, width - 94);
  return [middle + span * ((general - 1) / (battle.generals - 2) - 0.5), LIEUTENANT_Y];
}

const locateRow = (panel: Panel, { from, to }: Route): Point => [
  locate(panel, to)[0] + 9,
  INBOX_Y + 16 + listSenders(panel.battle, to).indexOf(from) * ROW_HEIGHT,
];

function getEnds(panel: Panel, { from, to }: Route): readonly [Point, Point] {
  const [[x1], [x2]] = [locate(panel, from), locate(panel, to)];
  const side = Math.sign(x2 - x1);
  if (from === COMMANDER)
    return [
      [x1 + side * 14, COMMANDER_Y + 20],
      [x2, LIEUTENANT_Y - 28],
    ];
  const y = LIEUTENANT_Y + (Math.abs(from - to) > 1 ? 32 - side * 5 : -side * 14);
  return [
    [x1 + side * 15, y],
    [x2 - side * 17, y],
  ];
}

/** Returns the place of a message on its arrow; `null` if there is no room for it. */
function locateOnArrow(panel: Panel, route: Route): Point | null {
  if (route.from !== COMMANDER && panel.battle.generals > 3) return null;
  return between(...getEnds(panel, route), route.from === COMMANDER ? 0.58 : 0.46);
}

function drawMessage(
  { battle }: Panel,
  route: Route,
  at: Point,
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
  const [x] = locate(panel, to);
  const inbox = beside([x, INBOX_Y], 'bottom', [
    INBOX_WIDTH,
    (battle.generals - 1) * ROW_HEIGHT + 6,
  ]);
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
        const at = locateRow(panel, { from, to });
        return [
          label([inbox.x + 12, at[1]], NAMES[from]!, { isBold: true }),
          drawMessage(panel, { from, to }, at, {
            id: `message ${slot} ${from} ${to}`,
            from: `general ${slot} ${from}`,
          }),
        ];
      }),
    battle.round === ROUND.decided &&
      label(anchor(inbox, 'bottom', 14), `${NAMES[to]} ${decide(battle, tie, to)}s`, {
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
  const [x, y] = locate(panel, general);
  return label([x, y + 30], general === COMMANDER ? 'commander' : 'lieutenant', { isBold: true });
}

export function describeTraitors({ traitors }: Battle): string {
  if (traitors.length === 0) return 'All are loyal';
  return `${formatList(traitors.map((each) => NAMES[each]!))} ${traitors.length > 1 ? 'are traitors' : 'is the traitor'}`;
}

function drawPanel(panel: Panel, tie: TieRule): Drawing {
  const { battle, left, width, slot } = panel;
  const headings = [
    label(
      [left + 8, 15],
      isInboxOnly(panel) ? 'Earlier run' : `${battle.generals === 3 ? 'Three' : 'Four'} generals`,
      { anchor: 'start', isBold: true },
    ),
    label([left + 8, 34], describeTraitors(battle), { anchor: 'start', paint: 'soft' }),
  ];
  if (isInboxOnly(panel))
    return [headings, drawInbox(panel, listLoyalLieutenants(battle)[0]!, tie)];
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
        locate(panel, each),
        each,
        battle.traitors.includes(each),
        `general ${slot} ${each}`,
      ),
    ),
    listLoyalLieutenants(battle).map((each) => drawInbox(panel, each, tie)),
    battle.round === ROUND.decided &&
      label(
        [left + width / 2, VERDICT_Y],
        verdict === 'agreed' && !battle.traitors.includes(COMMANDER)
          ? 'A loyal A is obeyed.'
          : VERDICTS[verdict],
        { id: `verdict ${slot}`, paint: verdict === 'agreed' ? 'good' : 'bad', isBold: true },
      ),
  ];
}

function drawBracket([first, second]: readonly Panel[]): Drawing {
  if (!first || !second || !looksSame(first.battle, second.battle)) return [];
  const [[x1], [x2]] = [locate(first, B), locate(second, B)];
  return [
    curve(`M${x1} ${BRACKET_TOP}V${BRACKET_Y}H${x2}V${BRACKET_TOP}`, { isBold: true }),
    card(boxAt([(x1 + x2) / 2, BRACKET_Y], BRACKET_NOTE), 'B sees no difference', {
      id: 'no difference',
      paint: 'active',
      isBold: true,
    }),
  ];
}

export function drawGenerals(canvas: Canvas, state: GeneralsState): Drawing {
  const panels = placePanels(canvas, state);
  return [
    panels.map(({ left, width }) =>
      rectangle({ x: left, y: 0, width, height: HEIGHT }, { paint: 'sheet' }),
    ),
    panels.map((panel) => drawPanel(panel, state.config.tie)),
    drawBracket(panels),
  ];
}

export function drawButtons(canvas: Canvas, state: GeneralsState): Drawing {
  const panel = placePanels(canvas, state).at(-1)!;
  return listTraitorRoutes(state.battle)
    .filter(({ from }) => isSent(state.battle, from))
    .map((route) =>
      button(boxAt(locateOnArrow(panel, route) ?? locateRow(panel, route), MESSAGE_BUTTON), {
        type: 'flip',
        ...route,
      }),
    );
}
