import type { SketchPreview } from '../../kit/sketch-preview.ts';

/** The download before the Wi-Fi ends. */
export const PREVIEW: SketchPreview = {
  steps: 3,
  includes: ({ kind }) => kind === 'arrow' || kind === 'label',
  noteAt: { wide: [225, 220], narrow: [88, 220] },
};
