import { type Layout, label, type Shape } from '#drawing/sketch/sketch.ts';
import { findPreviewFrame, PREVIEW_NOTE, type Preview, type ShownRun } from './preview.ts';

export type SketchPreview = Preview<Shape>;

/** Identifies a shape by its place, whatever its paint and text. */
const getPlace = (shape: Shape): string =>
  'path' in shape ? shape.path : `${shape.kind} ${shape.at} ${'to' in shape ? shape.to : ''}`;

const toDashed = (shape: Shape): Shape => ({
  ...shape,
  paint: 'soft',
  isDashed: true,
  isBold: false,
  id: undefined,
  from: undefined,
});

/** Lays out the current frame of a sketch, with a preview if it is frame 0. */
export function layOutWithPreview<Frame>(
  run: ShownRun<Frame>,
  preview: SketchPreview,
  layout: Layout,
  layOut: (frame: Frame) => readonly Shape[],
): readonly Shape[] {
  const shapes = layOut(run.frame);
  const later = findPreviewFrame(run, preview.steps);
  if (!later) return shapes;
  const places = new Set(shapes.map(getPlace));
  const added = layOut(later).filter(
    (shape) => !places.has(getPlace(shape)) && preview.includes(shape, layout),
  );
  if (added.length === 0) return shapes;
  return [
    ...shapes,
    ...added.map(toDashed),
    label(preview.noteAt[layout], PREVIEW_NOTE, { paint: 'soft' }),
  ];
}
