import { expect, test } from 'vitest';
import { changeConfig } from '#core/configure.ts';
import { withCustomConfig } from '#core/engine.ts';
import { computeFrames, createMainRun, getBranch, openRun, openTimeline } from '#core/timeline.ts';
import { type SyncFrame, syncEngine } from '../engine/engine.ts';
import { observe } from '../engine/history.ts';
import { runTwoBookings } from '../engine/outcomes.ts';
import { runScript } from '../engine/script.ts';
import { createState, getTable } from '../engine/state.ts';
import { createConfig, type Settings } from '../engine/systems.ts';
import { CLIENT_IDS, SYSTEMS } from '../engine/types.ts';
import { getRecording, recordings } from '../testing/recordings.ts';
import { scenarios } from './index.ts';

function getFrames(id: string, settings?: Settings): readonly SyncFrame[] {
  const preset = scenarios.find((each) => each.id === id)!;
  const scenario = settings ? withCustomConfig(preset, createConfig(settings)) : preset;
  return computeFrames(scenario, createMainRun(scenario, 1));
}

/** Takes the actions of the frames as a reader's, changes the settings, and returns the last frame. */
function replay(frames: readonly SyncFrame[], settings: Settings): SyncFrame {
  const scenario = withCustomConfig(
    { ...scenarios[0]!, course: () => null },
    frames[0]!.state.config,
  );
  const deviations = frames.slice(1).map(({ action }, at) => ({ at, action }));
  const timeline = openRun(openTimeline(scenario), { ...createMainRun(scenario), deviations });
  const config = createConfig(settings);
  const changed = changeConfig(timeline, { config, branch: 1, frame: deviations.length });
  return getBranch(changed.timeline, changed.branch).frames[changed.frame]!;
}

test.each([
  ['rebase', 'rebase'],
  ['life-of-a-change', 'life-of-a-change'],
  ['lost-ack', 'lost-ack'],
  ['duplicate-booking', 'lost-ack no dedupe'],
  ['two-edits', 'two-edits electric A first'],
  ['higher-counter', 'two-edits automerge, Ada edits more'],
  ['event-log', 'event-log'],
  ['event-log-intent', 'event-log intent'],
  ['flicker', 'flicker'],
  ['flicker-fixed', 'flicker fixed'],
  ['occ', 'occ'],
  ['occ-disjoint', 'occ disjoint'],
  ['occ-scan', 'occ scan'],
  ['simpleton', 'simpleton'],
])('%s shows at each frame what the real client showed', (scenarioId, recordingId) => {
  const frames = getFrames(scenarioId).slice(1);
  const { actions, observations } = getRecording(recordingId);
  expect(frames.map(({ action }) => action)).toEqual(actions);
  expect(frames.map(({ state }) => observe(state))).toEqual(observations);
});

test.each(SYSTEMS)('both outcomes of two bookings in %s are the recorded ones', (system) => {
  for (const first of CLIENT_IDS) {
    expect(runTwoBookings({ system }, first).map(({ state }) => observe(state))).toEqual(
      getRecording(`two-edits ${system} ${'AB'[first]} first`).observations,
    );
  }
});

test.each(SYSTEMS)('a run that is replayed in %s keeps its presses and their order', (system) => {
  for (const from of SYSTEMS) {
    const { state } = replay(getFrames('two-edits', { system: from }), { system });
    expect(observe(state)).toEqual(getRecording(`two-edits ${system} A first`).observations.at(-1));
  }
});

test('a replay keeps a race between messages', () => {
  const { state } = replay(getFrames('event-log'), { system: 'livestore', sends: 'intent' });
  expect(getTable(state)).toBe('BA..');
});

test.each(SYSTEMS)('each preset has a run in %s', (system) => {
  for (const { id } of scenarios) expect(getFrames(id, { system }).length).toBeGreaterThan(5);
});

test('every step of every recording has a caption of at most 20 words', () => {
  const captions = recordings.flatMap(({ config, actions }) =>
    runScript(createState(createConfig(config)), actions).map(({ state, event }) =>
      syncEngine.caption(state, [event]),
    ),
  );
  const isFaulty = (text: string) => text.split(' ').length > 20 || /undefined|seat 0/.test(text);
  expect([...new Set(captions)].filter(isFaulty)).toEqual([]);
});
