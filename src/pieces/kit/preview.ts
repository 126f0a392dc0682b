import type { AnyScenario } from '#core/engine.ts';
import type { Layout, Position } from '#drawing/sketch/sketch.ts';

/** The first steps of a run, which frame 0 draws in dashed lines so that its lanes are not empty. */
export interface Preview<Part> {
  readonly steps: number;
  /** Selects among the parts that the steps add. Leave out results, and what would cover a text. */
  includes(part: Part, layout: Layout): boolean;
  /** Centre of `PREVIEW_NOTE`. */
  readonly noteAt: Readonly<Record<Layout, Position>>;
}

export const PREVIEW_NOTE = 'dashed: still to come';

export interface ShownRun<Frame> {
  readonly frame: Frame & { readonly index: number };
  readonly scenario: Pick<AnyScenario, 'opening'>;
  readonly frames: readonly Frame[];
}

/** Returns the frame to preview. Only frame 0 of a scenario with an `opening` has one. */
export const findPreviewFrame = <Frame>(
  { frame, frames, scenario }: ShownRun<Frame>,
  steps: number,
): Frame | undefined =>
  frame.index === 0 && scenario.opening ? frames.slice(1, steps + 1).at(-1) : undefined;
