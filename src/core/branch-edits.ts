import { getPressesUpTo } from './line-of-play.ts';
import { computeFrames, type Deviation, getBranch, type Run, type Timeline } from './timeline.ts';

/** Changes of the actions that a branch already has. */

/** Returns the reader's last deviation on branch `from` if it precedes frame `at`; else `null`. */
export function getLastDeviation(timeline: Timeline, from: number, at: number): Deviation | null {
  const { run, isGiven } = getBranch(timeline, from);
  const last = run.deviations.at(-1);
  return last && !isGiven && last.at < at ? last : null;
}

/**
 * Replaces the last deviation of a branch, as when a typed word grows, and recomputes the frames
 * after it. Throws `IllegalAction` like `forkBranch`.
 */
export function replaceLastAction(timeline: Timeline, from: number, action: unknown): Timeline {
  const { deviations } = getBranch(timeline, from).run;
  const { at } = deviations.at(-1)!;
  return replaceDeviations(timeline, from, [...deviations.slice(0, -1), { at, action }]);
}

/**
 * Replaces the deviations of a branch after its fork. Frames before the first difference are
 * reused. Throws `IllegalAction` like `forkBranch`.
 */
export function replaceDeviations(
  timeline: Timeline,
  from: number,
  deviations: readonly Deviation[],
): Timeline {
  const branch = getBranch(timeline, from);
  const { scenario } = timeline;
  const before = branch.run.deviations;
  const mismatch = deviations.findIndex(
    ({ at, action }, i) =>
      at !== before[i]?.at || JSON.stringify(action) !== JSON.stringify(before[i].action),
  );
  const commonLength = mismatch < 0 ? deviations.length : mismatch;
  const at = Math.min(
    deviations[commonLength]?.at ?? Infinity,
    before[commonLength]?.at ?? Infinity,
  );
  if (at === Infinity) return timeline;
  const run: Run = { ...branch.run, deviations };
  const frames = computeFrames(scenario, run, branch.frames.slice(0, at + 1));
  const [fork, first] = frames.slice(branch.forkAt);
  const title =
    branch.parent === null ? branch.title : scenario.engine.describe(fork!.state, first!.action);
  const { stop: _stop, repeats: _repeats, ...updated } = { ...branch, title, run, frames };
  if (branch.presses) updated.presses = getPressesUpTo(branch, at);
  const branches = timeline.branches.map((b) => (b.id === branch.id ? updated : b));
  return { ...timeline, branches };
}
