/** Red, green and blue in sRGB, from 0 to 1. */
export type Colour = readonly number[];

/** Fill of a text, or of a shape behind one. */
export interface Layer {
  readonly colour: Colour;
  readonly alpha: number;
  /** Whether it recedes by being mixed with the ground. */
  readonly isMixed: boolean;
  /** Whether it is in an element that recedes by becoming translucent. */
  readonly isFaded: boolean;
}

/** Share of its own colour that a receding element keeps at least, in per cent. */
export const LEAST_STRENGTH = 68;
const STRENGTH_STEP = 4;
/** WCAG's level AA asks for 4.5. The rest allows for rounding. */
const LEAST_CONTRAST = 4.6;

const mix = (own: Colour, other: Colour, share: number): Colour =>
  own.map((value, i) => share * value + (1 - share) * other[i]!);

/** Relative luminance (WCAG 2). */
function getLuminance(colour: Colour): number {
  const [red, green, blue] = colour.map((value) =>
    value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

/** Returns the colour of layers on the ground, when those that recede keep `share` of their own. */
function flatten(layers: readonly Layer[], ground: Colour, share: number): Colour {
  const paint = (list: readonly Layer[]): Colour =>
    list.reduce(
      (below, { colour, alpha, isMixed }) =>
        mix(mix(colour, ground, isMixed ? share : 1), below, alpha),
      ground,
    );
  return mix(paint(layers), paint(layers.filter(({ isFaded }) => !isFaded)), share);
}

/**
 * Returns the least strength at which a text stays legible, in per cent. The text is the last of
 * `layers`, and the others lie behind it.
 */
export function findStrength(layers: readonly Layer[], ground: Colour): number {
  for (let strength = LEAST_STRENGTH; strength < 100; strength += STRENGTH_STEP) {
    const [text, backdrop] = [layers, layers.slice(0, -1)].map(
      (list) => getLuminance(flatten(list, ground, strength / 100)) + 0.05,
    ) as [number, number];
    if (Math.max(text / backdrop, backdrop / text) >= LEAST_CONTRAST) return strength;
  }
  return 100;
}
