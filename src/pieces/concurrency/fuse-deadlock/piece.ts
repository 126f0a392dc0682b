import { definePiece } from '../../kit/piece.ts';
import { createPriorityCourse } from '../../kit/schedules.ts';
import { configSchema, type FuseConfig, type FuseState, fuseEngine, isBlocked } from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: FuseState };

const TITLES = {
  one: 'One worker',
  two: 'Two workers',
  handler: 'Inside the handler',
  dedicated: 'A dedicated thread',
};
const describeConfig = ({ daemon }: FuseConfig) => ({
  title: TITLES[daemon],
  summary:
    'A FUSE daemon invalidates cached names while a client looks up a name in the same directory.',
});

/**
 * Starts with a lookup and an invalidation that do not overlap, and then makes them overlap. Two
 * workers need both invalidations during the last lookup.
 */
const course = createPriorityCourse(
  fuseEngine,
  ({ config, lookups, invalidations, threads }: FuseState) => {
    const serve = threads.map((_, thread) => ({ type: 'serve', thread }) as const);
    const invalidate = threads.map((_, thread) => ({ type: 'invalidate', thread }) as const);
    const lookup = { type: 'lookup' } as const;
    if (lookups === config.lookups) return [lookup];
    if (lookups === 0) return [...invalidate, ...serve];
    const isFirstOver =
      config.daemon === 'two' || (invalidations < 2 && !threads.includes('invalidating'));
    return [...serve, ...(isFirstOver ? [lookup] : invalidate)];
  },
);

const defineRun = (daemon: FuseConfig['daemon']) => {
  const config = { daemon, lookups: 2 } as const;
  return {
    ...describeConfig(config),
    config,
    configSchema,
    describeConfig,
    course,
    labels: {
      locked: ({ state }: AtFrame) => state.request !== null,
      again: ({ state }: AtFrame) => state.lookups === 0,
      blocked: ({ state }: AtFrame) =>
        state.invalidations === 0 && state.threads.some((_, thread) => isBlocked(state, thread)),
    },
    phases: { 'first lookup': 0, second: 'again' },
    poster: 'blocked',
  };
};

export default definePiece({
  ...listing,
  figureTitle: 'A client, a worker and one lock',
  hidesPresets: true,
  engine: fuseEngine,
  runs: {
    'fuse-deadlock': {
      ...defineRun('one'),
      opening: {
        from: 2,
        prompt:
          'A lookup holds a lock until the only worker replies. Can that worker also invalidate cached names safely?',
        buttonLabel: 'Run the threads',
      },
      next: { buttonLabel: 'Add a notifier', scenario: 'fuse-deadlock-dedicated', from: 6 },
      expectedViolations: ['no-deadlock'],
    },
    'fuse-deadlock-two-workers': { ...defineRun('two'), expectedViolations: ['no-deadlock'] },
    'fuse-deadlock-dedicated': defineRun('dedicated'),
  },
  check: {
    coverage: 'partial',
    part: 'blocked invalidations',
    reference: 'Linux',
    result:
      'On a real FUSE mount, we ran one lookup and two invalidations in all ten orders. Invalidations blocked in state D after exactly the same steps as in our simulation.',
    limits:
      'On the real mount, a spare thread sent the reply, so the deadlock was not permanent. The simulation lets a lookup overtake a waiting invalidation.',
  },
});
