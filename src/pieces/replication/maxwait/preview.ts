import type { Preview } from '../../kit/preview.ts';

/** Each event at the time of its arrival. */
export const PREVIEW: Preview = {
  steps: 14,
  includes: ({ id = '' }) => id.startsWith('event'),
  noteAt: { wide: [470, 325], narrow: [260, 325] },
};
