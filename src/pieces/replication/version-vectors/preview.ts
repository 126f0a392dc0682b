import type { Preview } from '../../kit/preview.ts';

/** The writes until two versions are concurrent. */
export const PREVIEW: Preview = {
  steps: 7,
  includes: (shape) =>
    // An arrow from the origin would cross the text of [0, 0].
    (shape.kind === 'arrow' && shape.start[0] > 40) ||
    /^(version|entry) /.test(shape.id ?? '') ||
    (shape.kind === 'label' && String(shape.text).startsWith('+')),
  noteAt: { wide: [300, 60], narrow: [260, 50] },
};
