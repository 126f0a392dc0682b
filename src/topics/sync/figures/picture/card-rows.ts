import { formatCount } from '#core/format.ts';
import type { Box } from '#drawing/sketch/boxes.ts';
import type { Card } from './view.ts';

export interface CardRow {
  readonly card: Card;
  /** Index in the whole list. */
  readonly index: number;
  readonly box: Box;
}

export interface CardRows {
  readonly rows: readonly CardRow[];
  /** Whether each card has only one line. */
  readonly isCompact: boolean;
  /** Text that counts the omitted cards in the first row; `null` if all fit. */
  readonly omission: string | null;
}

const FULL_PITCH_PX = 47;
const COMPACT_PITCH_PX = 23.5;
const GAP_PX = 4;

/** Places the cards that fit into a box: the latest, or those from the index `focus` if it is earlier. */
export function layOutCards(cards: readonly Card[], box: Box, focus = Infinity): CardRows {
  const isCompact = cards.length * FULL_PITCH_PX > box.height + GAP_PX;
  const pitch = isCompact ? COMPACT_PITCH_PX : FULL_PITCH_PX;
  const rowCount = Math.floor((box.height + GAP_PX) / pitch);
  const firstRow = cards.length > rowCount ? 1 : 0;
  const count = Math.min(cards.length, rowCount - firstRow);
  const start = Math.min(focus, cards.length - count);
  const omitted = cards.length - count;
  const rows = cards.slice(start, start + count).map((card, i) => ({
    card,
    index: start + i,
    box: { ...box, y: box.y + (firstRow + i) * pitch, height: pitch - GAP_PX },
  }));
  const noun = start < omitted ? 'other change' : 'earlier change';
  return { rows, isCompact, omission: omitted > 0 ? formatCount(omitted, noun) : null };
}
