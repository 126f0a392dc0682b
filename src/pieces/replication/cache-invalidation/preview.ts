import type { Preview } from '../../kit/preview.ts';

/** The messages of a miss, a hit and an update, without the contents of the cache. */
export const PREVIEW: Preview = {
  steps: 6,
  includes: ({ paint }) => paint === 'a' || paint === 'b',
  noteAt: { wide: [175, 357], narrow: [126, 340] },
};
