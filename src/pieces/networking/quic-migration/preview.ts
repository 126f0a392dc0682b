import type { Preview } from '../../kit/preview.ts';

/** The download before the Wi-Fi ends. */
export const PREVIEW: Preview = {
  steps: 4,
  includes: (shape) =>
    shape.kind === 'arrow' ||
    (shape.kind === 'label' && typeof shape.text === 'string' && !shape.paint),
  noteAt: { wide: [225, 220], narrow: [88, 220] },
};
