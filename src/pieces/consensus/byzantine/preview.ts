import type { Preview } from '../../kit/preview.ts';

/** The commander’s order, and the lieutenants’ reports to each other. */
export const PREVIEW: Preview = {
  steps: 2,
  includes: ({ kind, id }) => kind === 'arrow' || (kind === 'card' && !id),
  noteAt: { wide: [350, 360], narrow: [175, 330] },
};
