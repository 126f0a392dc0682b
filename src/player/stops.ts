import type { AnyScenario } from '#core/engine.ts';
import { type AnyFrame, continuesGroup, labelFrames } from '#core/timeline.ts';

/** Range of frame indices, with both ends. */
export interface Bounds {
  readonly first: number;
  readonly last: number;
}

/** Lists the frames at which Step and Back halt. */
export function listStops(
  scenario: AnyScenario,
  frames: readonly AnyFrame[],
  stepSize: number,
  { first, last }: Bounds,
): readonly number[] {
  const { engine } = scenario;
  const labelled = engine.frameGroup ? Object.values(labelFrames(scenario, frames)) : [];
  const isStop = (frame: AnyFrame) =>
    engine.stepSize(frame.events) >= stepSize &&
    (labelled.includes(frame.index) || !continuesGroup(scenario, frame, frames[frame.index + 1]));
  return frames
    .slice(first, last + 1)
    .filter((f) => f.index === first || f.index === last || isStop(f))
    .map((f) => f.index);
}
