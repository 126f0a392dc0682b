import type { Preview } from '../../kit/preview.ts';

/** The windows of the first rounds. */
export const PREVIEW: Preview = {
  steps: 8,
  includes: ({ id = '' }) => /^(round|window) /.test(id),
  noteAt: { wide: [420, 300], narrow: [240, 280] },
};
