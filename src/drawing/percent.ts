/** Formats a fraction as an SVG or CSS percentage, with two decimals at most. */
export const toPercent = (fraction: number): string => `${Math.round(fraction * 1e4) / 100}%`;
