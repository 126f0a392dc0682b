import { type AnyScenario, defineScenario } from '../../lab/engine.ts';
import { outcomeLabels } from './engine/real/replay-marks.ts';
import { type ReplayWindow, windowCourse, windowEngine } from './engine/real/window.ts';

/** Edits of a reader's own store that a page holds at once. */
export const WINDOW_EDITS = 400;

const shape = {
  course: windowCourse,
  seed: 0,
  maxFrames: 2_000,
  figures: ['Replay'],
};

/** A store of the reader's own. No link can hold it. */
export function windowScenario(window: ReplayWindow): AnyScenario {
  return defineScenario(windowEngine, {
    ...shape,
    id: 'local',
    title: `${window.source}, yours`,
    summary: 'A LevelDB store from your own machine.',
    config: window,
    poster: 0,
  });
}

/** The sample that ships with the site: what a real LevelDB wrote about its own work. */
export const sample = defineScenario(windowEngine, {
  ...shape,
  id: 'real-store',
  title: 'A real LevelDB store',
  summary:
    'Every flush and compaction that a real LevelDB recorded, and what our picker says before each.',
  load: readSample,
  opening: {
    prompt: 'A real LevelDB is about to merge. Would our engine take the same files?',
    buttonLabel: 'Compare them',
  },
  labels: {
    ...outcomeLabels,
    'first-wide': (frame) => (frame.state.taken?.files.flat().length ?? 0) >= 10,
    end: ({ state }) => state.at === state.window.steps.length,
  },
  poster: 'first-wide',
});

/** As it was recorded, so that a page need not parse a MANIFEST to draw its first frame. */
async function readSample(): Promise<ReplayWindow> {
  const { default: recorded } = await import('./recorded/Replay.recorded.ts');
  return recorded as unknown as ReplayWindow;
}
