import { type AnyScenario, defineScenario } from '#core/engine.ts';
import { outcomeLabels } from '../engine/real/replay-marks.ts';
import { type ReplayWindow, windowCourse, windowEngine } from '../engine/real/window.ts';

/** Edits of a reader's own store that a page holds at once. */
export const WINDOW_EDITS = 400;

const SCENARIO_DEFAULTS = {
  course: windowCourse,
  seed: 0,
  maxFrames: 2_000,
  figures: ['Replay'],
};

/** Creates a scenario for a window of the reader's store. It cannot be shared as a link. */
export function createWindowScenario(window: ReplayWindow): AnyScenario {
  return defineScenario(windowEngine, {
    ...SCENARIO_DEFAULTS,
    id: 'local',
    title: `${window.source}, yours`,
    summary: 'A LevelDB store from your own machine.',
    config: window,
    poster: 0,
  });
}

/** The sample that ships with the site: what a real LevelDB wrote about its own work. */
export const sampleReplayScenario = defineScenario(windowEngine, {
  ...SCENARIO_DEFAULTS,
  id: 'real-store',
  title: 'A real LevelDB store',
  summary:
    'Every flush and compaction that a real LevelDB recorded, and what the simulator picks before each.',
  load: loadSample,
  opening: {
    prompt:
      'A real LevelDB is about to run a compaction. Does our simulation pick the same SSTables?',
    buttonLabel: 'Compare the choices',
  },
  phases: { 'flushes and compactions': 0 },
  labels: {
    ...outcomeLabels,
    'first-wide': (frame) => (frame.state.taken?.files.flat().length ?? 0) >= 10,
    end: ({ state }) => state.stepIndex === state.window.steps.length,
  },
  poster: 'first-wide',
});

/** Loads the recorded replay, so that a page need not parse a MANIFEST for its first frame. */
async function loadSample(): Promise<ReplayWindow> {
  const { default: recorded } = await import('./recorded/Replay.recorded.ts');
  return recorded as unknown as ReplayWindow;
}
