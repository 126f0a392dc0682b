import type { AnyScenario } from '#core/engine.ts';
import { type Branch, openTimeline, type Timeline } from '#core/timeline.ts';

/** ID for the run of another scenario. A timeline's own branches are numbered from 0. */
const FOREIGN_BRANCH_ID = -1;

/**
 * Lists the branches other than `id`, first the one that it came from, and then the main line of
 * the scenario's `compareWith`.
 */
export function getComparableBranches(
  { branches, scenario }: Timeline,
  id: number,
  scenarios: readonly AnyScenario[],
): readonly Branch[] {
  const { parent, origin } = branches.find((branch) => branch.id === id)!;
  const first = origin ?? parent;
  const others = branches
    .filter((branch) => branch.id !== id)
    .toSorted((a, b) => Number(b.id === first) - Number(a.id === first));
  const counterpart = scenarios.find((each) => each.id === scenario.compareWith);
  if (!counterpart) return others;
  return [
    ...others,
    { ...openTimeline(counterpart).branches[0]!, id: FOREIGN_BRANCH_ID, title: counterpart.title },
  ];
}
