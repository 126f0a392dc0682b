import type { Preview } from '../../kit/preview.ts';

/** The first likes on the lanes. One more step would scroll a phone’s lanes. */
export const PREVIEW: Preview = {
  steps: 3,
  includes: (shape) =>
    'start' in shape ? shape.kind === 'arrow' : 'box' in shape && shape.box.y < 170,
  noteAt: { wide: [560, 62], narrow: [252, 160] },
};
