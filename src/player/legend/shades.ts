/** Greatest distance in Oklab at which a reader still takes a colour for that of a swatch. */
const MAX_DISTANCE = 0.06;

const parseOklab = (colour: string): readonly number[] | undefined =>
  /^oklab\((\S+) (\S+) ([^ )]+)/.exec(colour)?.slice(1).map(Number);

/** Tests whether two computed results of `color-mix(in oklab, …)` are close, whatever their opacity. */
export function isShadeOf(paint: string, colour: string): boolean {
  const [a, b] = [parseOklab(paint), parseOklab(colour)];
  if (!a || !b) return false;
  return Math.hypot(...a.map((value, i) => value - b[i]!)) <= MAX_DISTANCE;
}
