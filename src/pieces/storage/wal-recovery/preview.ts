import type { ScenePreview } from '../../kit/scene-preview.ts';

/** The log records of both transfers, which are below the pages. */
export const PREVIEW: ScenePreview = {
  steps: 8,
  includes: ({ y }, layout) => y > (layout === 'wide' ? 170 : 110),
  noteAt: { wide: [43, 262], narrow: [74, 190] },
};
