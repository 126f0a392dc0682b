import { topics } from '#catalog/topics.ts';
import type { AnyScenario } from '#core/engine.ts';
import { labelFrames } from '#core/timeline.ts';
import { loadMainTimeline } from '#site/article/main-timeline.ts';

async function listLabels(definition: AnyScenario): Promise<readonly string[]> {
  // The development server lists all paths before it renders one, and again after each edit.
  // Running every scenario there would delay that page, only to omit a few unreached labels.
  if (import.meta.env.DEV) return Object.keys(definition.labels);
  const { scenario, branches } = await loadMainTimeline(definition);
  return Object.keys(labelFrames(scenario, branches[0]!.frames));
}

/** Embed pages: one for each scenario, and one for each of its labelled frames. */
export async function listFramePages() {
  const pages = [];
  for (const topic of topics) {
    for (const scenario of topic.scenarios) {
      const labels = await listLabels(scenario);
      for (const frame of [undefined, ...labels]) pages.push({ topic, scenario, frame });
    }
  }
  return pages;
}
