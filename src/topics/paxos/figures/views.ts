import type { FigureSpec } from '#player/stage.ts';

/** Views of the figures that run `gameEngine`. */
export const gameViews = {
  pictureName: 'Board',
  loadTimeline: () => import('./timeline-source.ts'),
  loadAlgorithm: () => import('./algorithm/source.ts'),
} satisfies Partial<FigureSpec>;
