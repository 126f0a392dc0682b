import type { Component } from 'svelte';
import type { FigureSpec } from '../stage.ts';

/** Title of each view, by its name in the URL parameter `show`. */
export const VIEW_TITLES = { timeline: 'Timeline', algorithm: 'Algorithm' } as const;
export type ViewName = keyof typeof VIEW_TITLES;

/** Range of frame indices, both ends included. */
export interface FrameRange {
  readonly first: number;
  readonly last: number;
}

/** Props of a view, which draws the frame of `getStage()` and fills the box that it is given. */
export interface ViewProps {
  /** Whether the view is on a slide or in an export, where it can neither scroll nor be operated. */
  readonly isStatic: boolean;
  /** Whether the frames after the current one would give away the answer to a question. */
  readonly hidesLaterFrames: boolean;
  /** Number of frames of the run beside this one, whose view has to have the same scale. */
  readonly comparedLength?: number | undefined;
  /** Called with the frames in view, by a view that shows several. */
  readonly onrange?: ((range: FrameRange) => void) | undefined;
}

/** A view whose code and source have been fetched. */
export interface LoadedView {
  readonly name: ViewName;
  /** The view on a page, as a child of the picture's `StageFrame`. */
  readonly pane: Component<Pick<ViewProps, 'onrange' | 'comparedLength'>>;
  /** The view as a stage, which takes the picture's place on slides and in exports. */
  readonly stage: Component;
}

/** Lists the views that a kind of figure supplies. */
export function listViews({ loadTimeline, loadAlgorithm }: FigureSpec): readonly ViewName[] {
  const names = [loadTimeline && 'timeline', loadAlgorithm && 'algorithm'] as const;
  return names.filter((name) => name !== undefined);
}
