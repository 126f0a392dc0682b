import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The first write and the first read, with their quorums. */
export const PREVIEW: SketchPreview = {
  steps: 2,
  includes: ({ kind }) => kind !== 'box' && kind !== 'badge',
  noteAt: { wide: [420, 270], narrow: [270, 270] },
};
