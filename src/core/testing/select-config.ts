import { changeConfig } from '../configure.ts';
import type { BranchSelection, Timeline } from '../timeline.ts';

/** Chooses other settings at the first frame of the main line. */
export const selectConfig = (timeline: Timeline, config: unknown): BranchSelection =>
  changeConfig(timeline, { config, branch: 0, frame: 0 });
