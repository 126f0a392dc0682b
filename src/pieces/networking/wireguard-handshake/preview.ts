import type { Preview } from '../../kit/preview.ts';

/** The ephemeral keys, and the fields of both messages. */
export const PREVIEW: Preview = {
  steps: 7,
  includes: (shape) =>
    /^(e|field) /.test(shape.id ?? '') ||
    (shape.kind === 'arrow' && shape.paint === 'plain') ||
    (shape.kind === 'label' && String(shape.text).includes('bytes')),
  noteAt: { wide: [350, 62], narrow: [240, 375] },
};
