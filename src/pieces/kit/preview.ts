import type { AnyScenario } from '#core/engine.ts';
import type { Point } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import { omitCovered } from '#drawing/sketch/overlap.ts';
import { type Drawing, label, listShapes, type Shape, ungroup } from '#drawing/sketch/shapes.ts';

/** The first steps of a run, which frame 0 draws in dashed lines so that its lanes are not empty. */
export interface Preview {
  readonly steps: number;
  /** Selects among the shapes that the steps add. Leave out results, and what would cover a text. */
  includes(shape: Shape, layout: Layout): boolean;
  /** Centre of `PREVIEW_NOTE`. */
  readonly noteAt: Readonly<Record<Layout, Point>>;
}

export const PREVIEW_NOTE = 'dashed: still to come';

export interface ShownRun<Frame> {
  readonly frame: Frame & { readonly index: number };
  readonly scenario: Pick<AnyScenario, 'opening'>;
  readonly frames: readonly Frame[];
}

/** Returns the frame to preview. Only frame 0 of a scenario with an `opening` has one. */
export const findPreviewFrame = <Frame>(
  { frame, frames, scenario }: ShownRun<Frame>,
  steps: number,
): Frame | undefined =>
  frame.index === 0 && scenario.opening ? frames.slice(1, steps + 1).at(-1) : undefined;

/** Identifies a shape by its place, whatever its paint and text. */
const getPlace = (shape: Shape): string =>
  JSON.stringify(shape, ['kind', 'box', 'x', 'y', 'at', 'start', 'end', 'path']);

const toDashed = (shape: Shape): Shape => ({
  ...shape,
  paint: shape.paint === 'clear' ? 'clear' : 'soft',
  outline: 'soft',
  thickness: undefined,
  isDashed: true,
  isBold: false,
  id: undefined,
});

/** Draws the current frame of a sketch, with a preview if it is frame 0. */
export function drawWithPreview<Frame>(
  canvas: Canvas,
  run: ShownRun<Frame>,
  preview: Preview,
  draw: (frame: Frame) => Drawing,
): Drawing {
  const { layout } = canvas;
  const drawing = draw(run.frame);
  const later = findPreviewFrame(run, preview.steps);
  if (!later) return drawing;
  const places = new Set(ungroup(listShapes(drawing)).map(getPlace));
  const added = ungroup(listShapes(draw(later)))
    .filter(({ kind }) => kind !== 'button' && kind !== 'slider')
    .filter((shape) => !places.has(getPlace(shape)) && preview.includes(shape, layout));
  const note = label(preview.noteAt[layout], PREVIEW_NOTE, { paint: 'soft' });
  // The steps of a reader's own run may take the note's place.
  return [drawing, added.map(toDashed), added.length > 0 && omitCovered(canvas, note, added)];
}
