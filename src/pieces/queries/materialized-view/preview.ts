import type { Preview } from '../../kit/preview.ts';

/** The first block in both tables. */
export const PREVIEW: Preview = {
  steps: 3,
  includes: ({ kind, id = '' }) => kind === 'arrow' || /^(row|\d+ to) /.test(id),
  noteAt: { wide: [350, 340], narrow: [86, 440] },
};
