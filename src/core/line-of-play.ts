import type { AnyScenario } from './engine.ts';
import { getConsequence } from './replay.ts';
import {
  type AnyFrame,
  type Branch,
  type BranchSelection,
  forkBranch,
  getBranch,
  isSameValue,
  type Presses,
  type Timeline,
  takeAction,
} from './timeline.ts';

/** Keeps the actions that a reader takes one after another on one branch. */

/** Returns the presses of a branch up to a frame index. */
export const getPressesUpTo = ({ presses = {} }: Branch, last: number): Presses =>
  Object.fromEntries(Object.entries(presses).filter(([index]) => Number(index) <= last));

/** Records presses on a branch, except for those that its run has as deviations. */
export function addPresses({ timeline, branch: id }: BranchSelection, added: Presses): Timeline {
  const branch = getBranch(timeline, id);
  const presses = { ...branch.presses, ...added };
  for (const { at } of branch.run.deviations) delete presses[at + 1];
  if (isSameValue(presses, branch.presses ?? {})) return timeline;
  const branches = timeline.branches.map((each) => (each === branch ? { ...each, presses } : each));
  return { ...timeline, branches };
}

/** Tests whether the action that led to a frame index was a press or a deviation. */
export const isTakenByHand = ({ run, presses = {} }: Branch, index: number): boolean =>
  index in presses || run.deviations.some(({ at }) => at + 1 === index);

/** Lists the indices of the frames that the reader's own decisions have caused. */
export function listOwnFrames(
  scenario: AnyScenario,
  { run, frames, presses = {} }: Branch,
): readonly number[] {
  const deviated = new Set(run.deviations.map(({ at }) => at + 1));
  // A button that only does what Step would do is usually no decision.
  const isChosen = (frame: AnyFrame) =>
    frame.index in presses &&
    (scenario.keepsPressOrder ||
      !isSameValue(frame.action, getConsequence(scenario, frames[frame.index - 1]!)));
  return frames
    .filter((frame) => deviated.has(frame.index) || isChosen(frame))
    .filter(({ action }) => !scenario.isAutomatic?.(action))
    .map(({ index }) => index);
}

export const listOwnActions = (scenario: AnyScenario, branch: Branch): readonly unknown[] =>
  listOwnFrames(scenario, branch).map((index) => branch.frames[index]!.action);

/**
 * Takes an action at frame `at` of branch `from`. After the reader's last action, it replaces the
 * branch's automatic continuation, unless `keepsRest` is set. Otherwise, and on the main line, it
 * forks like `takeAction`. Throws `IllegalAction`.
 */
export function playAction(
  timeline: Timeline,
  from: number,
  at: number,
  action: unknown,
  { keepsRest = false } = {},
): BranchSelection {
  const { stop: _stop, repeats: _repeats, ...branch } = getBranch(timeline, from);
  if (from === 0 || listOwnFrames(timeline.scenario, branch).some((own) => own > at))
    return takeAction(timeline, from, at, action);
  const isNext = isSameValue(branch.frames[at + 1]?.action, action);
  if (keepsRest && !isNext && at < branch.frames.length - 1)
    return takeAction(timeline, from, at, action);
  const { run, frames } = isNext ? branch : forkBranch(timeline, from, at, action).branches.at(-1)!;
  const presses = getPressesUpTo(branch, isNext ? Infinity : at);
  const extended: Branch = { ...branch, run, frames, presses, forkAt: Math.min(branch.forkAt, at) };
  const branches = timeline.branches.map((each) => (each.id === from ? extended : each));
  return { timeline: { ...timeline, branches }, branch: from };
}

/** Joins the chain of branches with which a stored run opens, one for each fork, into one. */
export function joinForks({ timeline, branch: id }: BranchSelection): BranchSelection {
  if (id === 0) return { timeline, branch: id };
  let first = getBranch(timeline, id);
  const { run, frames } = first;
  while (first.parent) first = getBranch(timeline, first.parent);
  const branches = [timeline.branches[0]!, { ...first, id: 1, run, frames }];
  return { timeline: { ...timeline, branches, nextId: 2 }, branch: 1 };
}
