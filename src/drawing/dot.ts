/**
 * Path command that draws a dot at the current point, with `stroke-linecap: round`. In a zoomed
 * figure, Firefox would draw a segment of length 0 as a streak.
 */
export const DOT = 'h.01';
