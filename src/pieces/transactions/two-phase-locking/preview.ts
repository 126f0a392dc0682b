import type { Preview } from '../../kit/preview.ts';

/** The first locks, and the first wait. */
export const PREVIEW: Preview = {
  steps: 3,
  includes: ({ id = '' }) => /^(request|holds|waits) /.test(id),
  noteAt: { wide: [560, 300], narrow: [270, 360] },
};
