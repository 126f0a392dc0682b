import type { Preview } from '../../kit/preview.ts';

/** Both transactions, and the paths of their writes. */
export const PREVIEW: Preview = {
  steps: 7,
  includes: ({ kind, paint, id = '' }) =>
    id.startsWith('T') ||
    ((kind === 'arrow' || kind === 'curve') && (paint === 'a' || paint === 'b')),
  noteAt: { wide: [400, 290], narrow: [175, 350] },
};
