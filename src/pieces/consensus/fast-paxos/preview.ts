import type { Preview } from '../../kit/preview.ts';

/** The messages of classic Paxos. */
export const PREVIEW: Preview = {
  steps: 3,
  includes: ({ kind, paint }) => kind !== 'label' && paint !== 'data',
  noteAt: { wide: [190, 347], narrow: [220, 347] },
};
