import type { Preview } from '../../kit/preview.ts';

/** Both reads and the first write. */
export const PREVIEW: Preview = {
  steps: 3,
  includes: ({ kind, id = '' }) => kind === 'arrow' || id.startsWith('operation'),
  noteAt: { wide: [350, 310], narrow: [175, 385] },
};
