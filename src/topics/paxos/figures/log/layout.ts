/** Vertical positions are in CSS pixels, and horizontal ones in percent of the picture's width. */

const HEADER_HEIGHT = 24;
export const ROW_HEIGHT = 50;

export const getRowY = (member: number): number => HEADER_HEIGHT + member * ROW_HEIGHT;

export interface SlotLayout {
  readonly width: string;
  left(slot: number): string;
  centre(slot: number): string;
}

export const layOutSlots = (count: number): SlotLayout => ({
  width: `${98 / count}%`,
  left: (slot) => `${(100 * slot) / count}%`,
  centre: (slot) => `${(100 * (slot + 0.49)) / count}%`,
});
