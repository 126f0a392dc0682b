import type { Sketch } from '#drawing/sketch/canvas.ts';

/** Key of the Svelte context in which a test receives a stage's sketches instead of their SVG. */
export const INSPECTOR = Symbol('sketch inspector');
export type Inspector = (sketches: readonly Sketch[]) => void;
