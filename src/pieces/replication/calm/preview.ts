import type { Preview } from '../../kit/preview.ts';

/** The updates and the checkout, without the queries’ results. */
export const PREVIEW: Preview = {
  steps: 7,
  includes: ({ kind, paint }) =>
    kind === 'arrow' || (kind === 'card' && paint !== 'data' && paint !== 'bad'),
  noteAt: { wide: [350, 290], narrow: [175, 320] },
};
