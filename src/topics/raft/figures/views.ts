import type { FigureSpec } from '#player/stage.ts';

/** Views of the figures that run `networkEngine`. */
export const networkViews = {
  pictureName: 'Cluster',
  loadTimeline: () => import('./network/timeline-source.ts'),
  loadAlgorithm: () => import('./algorithm/source.ts'),
} satisfies Partial<FigureSpec>;
