import { type AnyScenario, loadConfig } from '#core/engine.ts';
import { openTimeline, type Timeline } from '#core/timeline.ts';

const timelines = new WeakMap<AnyScenario, Promise<Timeline>>();

/** Gives the timeline's scenario a main line other than that of its course. */
export function setMainTimeline(timeline: Timeline): void {
  timelines.set(timeline.scenario, Promise.resolve(timeline));
}

/** Timeline of a scenario's own run, computed once for all pages of a build. */
export function loadMainTimeline(scenario: AnyScenario): Promise<Timeline> {
  const timeline = timelines.get(scenario) ?? loadConfig(scenario).then(openTimeline);
  timelines.set(scenario, timeline);
  return timeline;
}
