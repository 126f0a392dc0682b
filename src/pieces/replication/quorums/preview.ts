import type { Preview } from '../../kit/preview.ts';

/** The first write and the first read, with their quorums. */
export const PREVIEW: Preview = {
  steps: 2,
  includes: ({ kind, id }) => !id?.startsWith('bar') && kind !== 'badge',
  noteAt: { wide: [420, 270], narrow: [270, 270] },
};
