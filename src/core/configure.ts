import { runToEnd } from './slices.ts';
import {
  addRootBranchSliced,
  type Branch,
  type BranchSelection,
  type Timeline,
} from './timeline.ts';

export const getBranchConfig = ({ scenario }: Timeline, { run }: Branch): unknown =>
  run.config ?? scenario.config;

/** Selects the root branch of a configuration, and adds one if there is none. */
export function selectConfig(timeline: Timeline, config: unknown): BranchSelection {
  const key = toCanonicalJson(config);
  const existing = timeline.branches.find(
    (b) => b.parent === null && toCanonicalJson(getBranchConfig(timeline, b)) === key,
  );
  if (existing) return { timeline, branch: existing.id };
  return { timeline: runToEnd(addRootBranchSliced(timeline, config)), branch: timeline.nextId };
}

/** Serialises a value independently of the order of its keys. */
const toCanonicalJson = (value: unknown): string =>
  JSON.stringify(value, (_, part) =>
    part instanceof Object ? Object.fromEntries(Object.entries(part).toSorted()) : part,
  );
