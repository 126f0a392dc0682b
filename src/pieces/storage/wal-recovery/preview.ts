import type { Preview } from '../../kit/preview.ts';

/** On a phone, the passes of recovery start here, in the place of the opening note. */
const PASSES_LEFT = 170;

/** The log records of both transfers, which are below the pages. */
export const PREVIEW: Preview = {
  steps: 8,
  includes: (shape, layout) =>
    'box' in shape &&
    shape.box.y > (layout === 'wide' ? 170 : 110) &&
    (layout === 'wide' || shape.box.x < PASSES_LEFT),
  noteAt: { wide: [301, 262], narrow: [259, 190] },
};
