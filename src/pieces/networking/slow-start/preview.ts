import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The windows of the first rounds. */
export const PREVIEW: SketchPreview = {
  steps: 8,
  includes: ({ id = '' }) => /^(round|window) /.test(id),
  noteAt: { wide: [420, 300], narrow: [240, 280] },
};
