import { type ScaleLinear, scaleLinear } from 'd3-scale';
import { toPercent } from './percent.ts';

/** Interpolator for a D3 scale that maps a range of fractions to percentages. */
export const interpolatePercent = (from: number, to: number) => (t: number) =>
  toPercent(from + (to - from) * t);

/** Creates a linear scale that maps `from` to “0%” and `to` to “100%” of the picture's width. */
export const createXScale = (from: number, to: number) =>
  scaleLinear([from, to], [0, 1]).interpolate(interpolatePercent);

/** Scale whose range is in fractions of the picture's width. */
export type FractionScale = ScaleLinear<number, number>;

/** Returns a copy of a scale that gives percentages, for SVG attributes and for `Axis`. */
export const toPercentScale = (scale: FractionScale): ScaleLinear<number, string> =>
  scale.copy().interpolate(interpolatePercent);
