import type { Preview } from '../../kit/preview.ts';

/** The chat’s messages on the lanes, which end above the screens. */
export const PREVIEW: Preview = {
  steps: 5,
  includes: (shape) => 'start' in shape || ('box' in shape && shape.box.y < 240),
  noteAt: { wide: [560, 65], narrow: [238, 252] },
};
