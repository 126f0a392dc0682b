import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The first block in both tables. */
export const PREVIEW: SketchPreview = {
  steps: 3,
  includes: ({ kind, id = '' }) => kind === 'arrow' || /^(row|\d+ to) /.test(id),
  noteAt: { wide: [350, 340], narrow: [86, 440] },
};
