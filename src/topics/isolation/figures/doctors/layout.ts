import type { Box, Layout } from '../picture/layout.ts';

/** A card's box, and the positions of its parts in CSS pixels below its top. */
export interface CardLayout extends Box {
  readonly titleY: number;
  /** Top edge and height of the doctors, whose names follow below them. */
  readonly doctorY: number;
  readonly doctorHeight: number;
  /** Top edge of the status, which fills the rest of the card. */
  readonly footerY: number;
  readonly hasRemark: boolean;
}

export interface CardsLayout {
  readonly txns: readonly CardLayout[];
  readonly committed: CardLayout;
  /** Height of the arrows between the cards; `null` if there is no room for them. */
  readonly arrowY: number | null;
  readonly height: number;
}

type CardSize = Omit<CardLayout, 'x'>;

/** Places the transactions' cards at both edges, and the committed rows in the middle. */
const arrange = (txn: CardSize, committed: CardSize, arrowY: number | null): CardsLayout => ({
  txns: [0, 100 - txn.width].map((x) => ({ ...txn, x })),
  committed: { ...committed, x: 50 - committed.width / 2 },
  arrowY,
  height: Math.max(txn.y + txn.height, committed.y + committed.height) + 4,
});

/** The cards as a picture of their own. Each transaction's card starts with a header. */
export const LARGE_CARDS: Readonly<Record<Layout, CardsLayout>> = {
  wide: arrange(
    {
      y: 58,
      width: 26,
      height: 232,
      titleY: 62,
      doctorY: 74,
      doctorHeight: 68,
      footerY: 176,
      hasRemark: true,
    },
    {
      y: 26,
      width: 30,
      height: 290,
      titleY: 54,
      doctorY: 88,
      doctorHeight: 112,
      footerY: 234,
      hasRemark: true,
    },
    168,
  ),
  narrow: arrange(
    {
      y: 128,
      width: 49,
      height: 152,
      titleY: 58,
      doctorY: 62,
      doctorHeight: 36,
      footerY: 116,
      hasRemark: true,
    },
    {
      y: 2,
      width: 56,
      height: 118,
      titleY: 21,
      doctorY: 29,
      doctorHeight: 48,
      footerY: 96,
      hasRemark: false,
    },
    60,
  ),
};
export const HEADER_HEIGHT = { wide: 38, narrow: 44 } as const;

const WIDE_ROW = {
  y: 6,
  width: 28,
  height: 140,
  titleY: 21,
  doctorY: 29,
  doctorHeight: 60,
  footerY: 113,
  hasRemark: false,
};
const NARROW_ROW = {
  y: 2,
  width: 32.5,
  height: 102,
  titleY: 16,
  doctorY: 22,
  doctorHeight: 40,
  footerY: 81,
  hasRemark: false,
};

/** The cards as a row below the sessions. */
export const SMALL_CARDS: Readonly<Record<Layout, CardsLayout>> = {
  wide: arrange(WIDE_ROW, WIDE_ROW, 72),
  narrow: arrange(NARROW_ROW, NARROW_ROW, null),
};

/** Returns the centre of a doctor on a card, as a percentage of the picture. */
export const getDoctorX = ({ x, width }: Box, index: number): string =>
  `${x + width * (0.27 + 0.46 * index)}%`;
