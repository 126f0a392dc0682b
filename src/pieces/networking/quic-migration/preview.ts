import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The download before the Wi-Fi ends. */
export const PREVIEW: SketchPreview = {
  steps: 4,
  includes: ({ kind, paint }) => kind === 'arrow' || (kind === 'label' && !paint),
  noteAt: { wide: [225, 220], narrow: [88, 220] },
};
