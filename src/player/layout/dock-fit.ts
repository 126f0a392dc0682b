/** What a docked figure keeps, given the heights of its parts and of the window. */

/** The bar, with the gaps above and below the picture. */
export const BAR_PX = 42;
/** Seven lines of text, for which first the state is folded and then the picture shrinks. */
export const LEAST_TEXT_PX = 168;
/** Twelve lines of text, for which the legend is folded. */
const AMPLE_TEXT_PX = 288;
/** A label of 12 px then has 10 px. */
const LEAST_SCALE = 0.85;
const GAP_PX = 2;

/** Heights in CSS pixels; 0 for a part that the figure does not have. */
export interface PartHeights {
  readonly picture: number;
  readonly state: number;
  readonly legend: number;
}

/** The room that each part takes in the dock, with its gap; 0 for a part that is folded. */
export interface DockFit extends PartHeights {
  readonly scale: number;
  readonly height: number;
  /** Whether the text keeps its seven lines. */
  readonly fits: boolean;
}

export function fitDock(parts: PartHeights, windowHeight: number): DockFit {
  const needed = Math.min(1, (windowHeight - LEAST_TEXT_PX - BAR_PX) / parts.picture);
  const scale = Math.max(LEAST_SCALE, needed);
  const picture = scale * parts.picture;
  const rest = windowHeight - BAR_PX - picture;
  const keepWhole = (height: number, room: number): number =>
    height > 0 && height + GAP_PX <= room ? height + GAP_PX : 0;
  const state = keepWhole(parts.state, rest - LEAST_TEXT_PX);
  const legend = keepWhole(parts.legend, rest - state - AMPLE_TEXT_PX);
  const height = BAR_PX + picture + state + legend;
  return { picture, state, legend, scale, height, fits: needed >= LEAST_SCALE };
}
