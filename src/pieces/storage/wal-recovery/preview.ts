import type { Preview } from '../../kit/preview.ts';

/** The log records of both transfers, which are below the pages. */
export const PREVIEW: Preview = {
  steps: 8,
  includes: (shape, layout) => 'box' in shape && shape.box.y > (layout === 'wide' ? 170 : 110),
  noteAt: { wide: [301, 262], narrow: [259, 190] },
};
