import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** Both transactions, and the paths of their writes. */
export const PREVIEW: SketchPreview = {
  steps: 7,
  includes: ({ kind, paint, id = '' }) =>
    id.startsWith('T') ||
    ((kind === 'arrow' || kind === 'curve') && (paint === 'a' || paint === 'b')),
  noteAt: { wide: [400, 290], narrow: [175, 350] },
};
