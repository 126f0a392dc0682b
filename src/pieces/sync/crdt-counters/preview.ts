import type { ScenePreview } from '../../kit/scene-preview.ts';

/** The first likes on the lanes. One more step would scroll a phone’s lanes. */
export const PREVIEW: ScenePreview = {
  steps: 3,
  includes: ({ y }) => y < 170,
  noteAt: { wide: [80, 62], narrow: [72, 160] },
};
