import type { Preview } from '../../kit/preview.ts';

/** The arrivals of the requests, and the first cold start. */
export const PREVIEW: Preview = {
  steps: 9,
  includes: ({ kind, paint, id }) => (kind === 'rectangle' && !paint) || id === 'e 0 0',
  noteAt: { wide: [440, 12], narrow: [260, 12] },
};
