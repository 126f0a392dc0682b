import type { ScenePreview } from '../../kit/scene-preview.ts';

/** The chat’s messages on the lanes, which end above the screens. */
export const PREVIEW: ScenePreview = {
  steps: 5,
  includes: ({ y }) => y < 240,
  noteAt: { wide: [80, 69], narrow: [68, 252] },
};
