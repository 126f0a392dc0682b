import type { AnyScenario } from '../lab/engine.ts';
import { type Branch, openTimeline, type Timeline } from '../lab/timeline.ts';

/** Branches are numbered from 0. */
const ELSEWHERE = -1;

/** What a branch can be compared with: the others, and the run that its scenario is told beside. */
export function besideBranch(
  { branches, scenario }: Timeline,
  id: number,
  scenarios: readonly AnyScenario[],
): readonly Branch[] {
  const others = branches.filter((branch) => branch.id !== id);
  const told = scenarios.find((each) => each.id === scenario.compareWith);
  if (!told) return others;
  return [...others, { ...openTimeline(told).branches[0]!, id: ELSEWHERE, title: told.title }];
}
