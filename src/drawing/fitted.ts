/** The two layouts of a `FittedStage`. */
export type Layout = 'wide' | 'narrow';

/** Widths that an article's figure has for its picture, beside the text and on a phone. */
export const FITTED_WIDTH: Readonly<Record<Layout, number>> = { wide: 744, narrow: 366 };

/** Left edge, vertical centre and width of a control, in the picture's coordinates. */
export type ControlPlace = readonly [x: number, y: number, width: number];

/** Returns the style that places a control over a `FittedStage`. */
export const placeControl = (places: Readonly<Record<Layout, ControlPlace>>): string =>
  Object.entries(places)
    .map(
      ([layout, [x, y, width]]) => `--${layout}-x:${x};--${layout}-y:${y};--${layout}-w:${width}`,
    )
    .join(';');
