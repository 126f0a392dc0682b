import type { Colour } from '#drawing/colours.ts';

const COLOURS: readonly Colour[] = ['green', 'blue', 'red'];

/** The colour and shape that stand for a value, by its number. */
export const getValueColour = (value: number): Colour => COLOURS[value % COLOURS.length]!;
