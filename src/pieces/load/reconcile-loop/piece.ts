import { definePiece } from '../../kit/piece.ts';
import { configSchema, worldEngine } from './engine.ts';
import listing from './listing.ts';
import type { Config, World } from './model.ts';

/** Returns the controller's next step. It reconciles after every event. */
function work({ cache, isQueued, events }: World) {
  if (!cache) return { type: 'restart' } as const;
  if (isQueued) return { type: 'reconcile' } as const;
  return events.length > 0 ? ({ type: 'deliver' } as const) : null;
}

/** One pod is deleted while the controller runs, and another while it is down. */
function crashCourse(world: World) {
  const { cache, missed, server, eventCount, hasCrashed } = world;
  const isOutageNew = !cache && missed.length === 0 && server.pods.length > 0;
  if (isOutageNew || (eventCount === 0 && !hasCrashed)) return { type: 'deletePod' } as const;
  return work(world) ?? (hasCrashed ? null : ({ type: 'crash' } as const));
}

const scaleCourse = (world: World) =>
  world.eventCount === 0 ? ({ type: 'scale' } as const) : work(world);

const NAMES = { level: 'Level-triggered', edge: 'Edge-triggered', expectations: 'Expectations' };
type Frame = { readonly state: World };
const RUN = {
  configSchema,
  describeConfig: ({ controller }: Config) => ({
    title: NAMES[controller],
    summary: 'A controller keeps the number of pods at the desired value.',
  }),
};
const CRASH = {
  ...RUN,
  course: crashCourse,
  labels: {
    deleted: ({ state }: Frame) => state.eventCount === 1,
    replaced: ({ state }: Frame) => state.podCount === 4,
    crashed: ({ state }: Frame) => state.hasCrashed,
    missed: ({ state }: Frame) => state.missed.length > 0,
    end: ({ state }: Frame) => crashCourse(state) === null,
  },
  phases: { 'controller runs': 0, 'crash and restart': 'crashed' },
  poster: 'missed',
};
const SCALE = {
  ...RUN,
  course: scaleCourse,
  labels: {
    second: ({ index }: { readonly index: number }) => index === 5,
    end: ({ state }: Frame) => scaleCourse(state) === null,
  },
  phases: { 'scale to 5': 0, 'cache catches up': 4 },
  poster: 'second',
};

export default definePiece({
  ...listing,
  figureTitle: 'A controller and its cache',
  engine: worldEngine,
  runs: {
    'reconcile-loop': {
      ...CRASH,
      title: 'Level-triggered',
      config: { controller: 'level' },
      isNarrated: true,
      opening: {
        from: 0,
        prompt:
          'The controller must keep three pods running. Will it replace deleted pods, even if it crashes?',
        buttonLabel: 'Run the controller',
      },
      next: { buttonLabel: 'Try edge-triggered', scenario: 'reconcile-loop-edge', from: 0 },
      poster: 'end',
    },
    'reconcile-loop-edge': {
      ...CRASH,
      title: 'Edge-triggered',
      summary: 'A controller that reacts only to events never repairs a change that it missed.',
      config: { controller: 'edge' },
      next: { buttonLabel: 'Try a stale cache', scenario: 'reconcile-loop-stale', from: 0 },
    },
    'reconcile-loop-stale': {
      ...SCALE,
      title: 'Stale cache',
      summary: 'A controller that has not seen all of its new pods creates one pod too many.',
      config: { controller: 'level' },
      next: { buttonLabel: 'Try expectations', scenario: 'reconcile-loop-expectations', from: 0 },
    },
    'reconcile-loop-expectations': {
      ...SCALE,
      title: 'Expectations',
      summary: 'The controller waits until its own changes have reached its cache.',
      config: { controller: 'expectations' },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the controller with expectations',
    reference: 'Kubernetes 1.34',
    result:
      'In 22 steps of deleting, scaling, crashing and restarting, the real controller created as many pods, and ended with as many, as the controller with expectations.',
    limits:
      'The real watch events were not delayed, so the extra pod was not reproduced. Failed requests, timeouts and several workers are left out. The first preset uses a simpler controller.',
  },
});
