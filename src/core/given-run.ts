import { withCustomConfig } from './engine.ts';
import type { OpenedLink } from './link.ts';
import { type Branch, getBranch } from './timeline.ts';

/**
 * Makes the run of an opened link the only one of its timeline, as an author's run is in an article
 * or an embedded figure. Its readers then branch from it as from a scenario's own.
 */
export function adoptRun({ timeline, branch, ...position }: OpenedLink): OpenedLink {
  const { run, frames } = getBranch(timeline, branch);
  const configured =
    run.config === undefined ? timeline.scenario : withCustomConfig(timeline.scenario, run.config);
  // These fields describe the scenario's own run.
  const {
    opening: _opening,
    questions: _questions,
    next: _next,
    nextPage: _nextPage,
    compareWith: _compareWith,
    ...scenario
  } = configured;
  const main: Branch = { ...timeline.branches[0]!, run, frames, isGiven: true };
  return { ...position, timeline: { scenario, branches: [main], nextId: 1 }, branch: 0 };
}
