import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** Each event at the time of its arrival. */
export const PREVIEW: SketchPreview = {
  steps: 14,
  includes: ({ id = '' }) => id.startsWith('event'),
  noteAt: { wide: [470, 325], narrow: [260, 325] },
};
