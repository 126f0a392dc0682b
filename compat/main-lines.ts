import { topics } from '#catalog/topics.ts';
import { loadConfig } from '#core/engine.ts';
import { openTimeline, type Timeline } from '#core/timeline.ts';

const mainLines = new Map<string, Timeline>();

/** Computes the present main line of `topic/scenario`, once for all releases and tests. */
export async function loadMainLine(key: string): Promise<Timeline> {
  const [topic, id] = key.split('/');
  const definition = topics.find((t) => t.id === topic)?.scenarios.find((s) => s.id === id);
  if (!definition) throw new Error(`The released scenario ${key} no longer exists.`);
  const timeline = mainLines.get(key) ?? openTimeline(await loadConfig(definition));
  mainLines.set(key, timeline);
  return timeline;
}

/** Frees the frames, since a worker keeps its modules for later test files. */
export const clearMainLines = (): void => mainLines.clear();
