import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  isOver,
  isRolledBack,
  needsAnalysis,
  type Rollout,
  rolloutEngine,
} from './engine.ts';
import listing from './listing.ts';
import { type Config, formatRate } from './model.ts';

const end = ({ state }: { readonly state: Rollout }) => isOver(state);
const RUN = {
  configSchema,
  describeConfig: ({ faultRate }: Config) => ({
    title: `${formatRate(faultRate)} of requests fail`,
    summary: 'A new version gets a growing share of the traffic until its error rate is noticed.',
  }),
  course(rollout: Rollout) {
    if (isOver(rollout)) return null;
    return needsAnalysis(rollout) ? ({ type: 'analyse' } as const) : ({ type: 'serve' } as const);
  },
  labels: { end },
  phases: { rollout: 0 },
  poster: 'end',
};

const WITH_RESTORE = {
  ...RUN,
  course: (rollout: Rollout) =>
    isRolledBack(rollout) && !rollout.isRestored
      ? ({ type: 'restore' } as const)
      : RUN.course(rollout),
  labels: {
    first: ({ state }: { readonly state: Rollout }) => state.verdicts.length === 1,
    verdict: end,
    end: ({ state }: { readonly state: Rollout }) =>
      isOver(state) && (!isRolledBack(state) || state.isRestored === true),
  },
  phases: { '1%': 0, 'more traffic': 'first' },
  poster: 'verdict',
};

export default definePiece({
  ...listing,
  figureTitle: 'A rollout in five stages',
  engine: rolloutEngine,
  runs: {
    'canary-rollback': {
      ...WITH_RESTORE,
      title: 'Measure the canary',
      config: { scope: 'canary', faultRate: 0.03, sample: 1 },
      opening: {
        from: 'first',
        prompt:
          'A canary with a bug has passed the 1% stage. How many requests will fail before the rollout stops?',
        buttonLabel: 'Raise the share',
      },
      next: { buttonLabel: 'Measure the service', scenario: 'canary-diluted', from: 0 },
    },
    'canary-diluted': {
      ...WITH_RESTORE,
      title: 'Measure the whole service',
      summary:
        'The old version’s successes hide the canary’s errors until it has half of the traffic.',
      config: { scope: 'service', faultRate: 0.03, sample: 1 },
    },
    canary: {
      ...RUN,
      title: 'Second rollout: whole service',
      config: { scope: 'service', faultRate: 0.03 },
      labels: { diluted: ({ state }) => state.verdicts.length === 2, end },
      opening: {
        from: 'diluted',
        prompt:
          'The canary fails 3% of its requests, yet it has passed two stages. How far will it get?',
        buttonLabel: 'Continue the rollout',
      },
      next: { buttonLabel: 'Measure the canary', scenario: 'canary-alone', from: 0 },
    },
    'canary-alone': {
      ...RUN,
      title: 'Second rollout: canary alone',
      summary:
        'The error rate of the canary alone reveals the fault at a small share of the traffic.',
      config: { scope: 'canary', faultRate: 0.03 },
    },
  },
  check: {
    coverage: 'none',
    result:
      'In all eight settings, the chance of passing each stage agrees to nine decimal places with the binomial distribution of the npm package stdlib.',
    limits:
      'No rollout controller was compared. Requests fail independently, the old version never fails, and one failed analysis causes a rollback.',
  },
});
