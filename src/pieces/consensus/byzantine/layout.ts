import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  centre,
  columns,
  inset,
  inside,
  type Point,
  rows,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { type Battle, COMMANDER, type GeneralsState, listSenders, type Route } from './model.ts';

const ROWS = {
  top: 6,
  title: 19,
  traitors: 19,
  aboveCommander: 12,
  commander: 40,
  orders: 62,
  lieutenants: 56,
  relays: 20,
  inboxes: '1fr',
  bracket: 22,
  aboveVerdict: 15,
  verdict: 26,
} as const;
const PANEL_GAP = 6;
const GENERAL_WIDTH = 30;
const ARROW_GAP = 2;
const INBOX = { width: 86, rowHeight: 26, padding: 3, margin: 4 } as const;
/** Greatest share of a panel's width between its outer lieutenants. */
const SPREAD = 0.67;
/** Distance of a pair of opposite arrows below the lieutenants' centres, and between the two. */
const RELAYS = { adjacent: { drop: 0, gap: 28 }, distant: { drop: 32, gap: 10 } } as const;
/** Share of its arrow that a message has travelled. */
const PROGRESS = { order: 0.58, relay: 0.46 } as const;

/** Place of one run in the picture. */
export interface Panel {
  readonly battle: Battle;
  readonly slot: number;
  readonly box: Box;
  readonly row: Readonly<Record<keyof typeof ROWS, Box>>;
  readonly isInboxOnly: boolean;
}

/** Places the runs, the current one last. A phone shows only B's inbox of an earlier run. */
export function placePanels(canvas: Canvas, { battle, earlier }: GeneralsState): Panel[] {
  const battles = [...earlier, battle];
  const shown = canvas.pick(battles, battles.slice(battle.generals === 3 ? -2 : -1));
  const earlierWidth = canvas.pick(earlier.length === 1 ? '1fr' : 204, 100);
  const widths = shown.map((_, i) => (i < shown.length - 1 ? earlierWidth : '1fr'));
  return columns(canvas, widths, PANEL_GAP).map((box, i) => ({
    battle: shown[i]!,
    slot: battles.length - shown.length + i,
    box,
    row: rows(box, ROWS),
    isInboxOnly: canvas.isNarrow && i < shown.length - 1,
  }));
}

export function placeGeneral({ battle, box, row, isInboxOnly }: Panel, general: number): Box {
  if (general === COMMANDER || isInboxOnly)
    return boxAt(row.commander, [GENERAL_WIDTH, ROWS.commander]);
  const span = Math.min(box.width * SPREAD, inset(box, INBOX.margin).width - INBOX.width);
  const toX = scaleLinear([1, battle.generals - 1], xRange(boxAt(box, [span, 0])));
  return boxAt(cell(toX(general), row.lieutenants), [GENERAL_WIDTH, ROWS.lieutenants]);
}

export function placeInbox(panel: Panel, general: number): Box {
  const height = (panel.battle.generals - 1) * INBOX.rowHeight + 2 * INBOX.padding;
  return inside(cell(placeGeneral(panel, general), panel.row.inboxes), 'top', [
    INBOX.width,
    height,
  ]);
}

/** Returns the two parts of a message's row in its inbox. */
export function placeEntry(
  panel: Panel,
  { from, to }: Route,
): Readonly<{ sender: Box; message: Box }> {
  const senders = listSenders(panel.battle, to);
  const entries = rows(inset(placeInbox(panel, to), INBOX.padding), senders.length);
  return columns(entries[senders.indexOf(from)]!, { sender: 18, message: '1fr' });
}

export function getEnds(panel: Panel, { from, to }: Route): readonly [Point, Point] {
  const [sender, receiver] = [placeGeneral(panel, from), placeGeneral(panel, to)];
  const distance = Math.round(receiver.x - sender.x);
  const [ahead, behind] =
    distance > 0 ? (['right', 'left'] as const) : (['left', 'right'] as const);
  if (from === COMMANDER)
    return [anchor(sender, distance === 0 ? 'bottom' : `bottom-${ahead}`), anchor(receiver, 'top')];
  const { drop, gap } = Math.abs(from - to) > 1 ? RELAYS.distant : RELAYS.adjacent;
  const pair = boxAt(anchor(centre(sender), 'bottom', drop), [0, gap]);
  const track = inside(pair, distance > 0 ? 'top' : 'bottom', [0, 0]);
  return [anchor(cell(sender, track), ahead), anchor(cell(receiver, track), behind, ARROW_GAP)];
}

/** Returns the place of a message on its arrow; `null` if there is no room for it. */
export function locateOnArrow(panel: Panel, route: Route): Point | null {
  const isOrder = route.from === COMMANDER;
  if (!isOrder && panel.battle.generals > 3) return null;
  return between(...getEnds(panel, route), isOrder ? PROGRESS.order : PROGRESS.relay);
}
