import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The commander’s order, and the lieutenants’ reports to each other. */
export const PREVIEW: SketchPreview = {
  steps: 2,
  includes: ({ kind, id }) => kind === 'arrow' || (kind === 'card' && !id),
  noteAt: { wide: [350, 360], narrow: [175, 330] },
};
