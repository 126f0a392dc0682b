import * as v from 'valibot';
import { type AnyScenario, defineScenario, type ScenarioOf } from '#core/engine.ts';
import {
  type BirthdayAction,
  birthdayEngine,
  CONFIG_LIMITS,
  isFirstTrialFinished,
} from '../engine/birthday/engine.ts';
import { DEMO_SEED } from '../engine/birthday/formula.ts';
import type { BirthdayState } from '../engine/birthday/types.ts';

const TRIALS_PER_FRAME = 50;
/** Number of initial frames with one guess each. */
const SINGLE_GUESS_FRAMES = 6;
const GUESSES_PER_FRAME = 8;

function course(state: BirthdayState): BirthdayAction | null {
  const { config, openedCount, guessCount, hits } = state;
  if (openedCount < config.sockets) return { type: 'open', count: config.sockets - openedCount };
  if (!isFirstTrialFinished(state))
    return { type: 'guess', count: guessCount < SINGLE_GUESS_FRAMES ? 1 : GUESSES_PER_FRAME };
  const left = config.runs + 1 - hits.length;
  // The first batch is one trial short, because the first trial counts towards it.
  const count = Math.min(
    left,
    hits.length % TRIALS_PER_FRAME === 0
      ? TRIALS_PER_FRAME
      : TRIALS_PER_FRAME - (hits.length % TRIALS_PER_FRAME),
  );
  return left > 0 ? { type: 'runs', count } : null;
}

/**
 * Parameters from the sources that describe the technique: 256 sockets, 2,048 guesses at 100 a
 * second.
 */
const DEFAULT_CONFIG = { sockets: 256, probes: 2048, rate: 100, runs: 499 } as const;

const countUpTo = (max: number) => v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(max));

const scenarioDefaults = {
  configSchema: v.strictObject({
    sockets: countUpTo(CONFIG_LIMITS.sockets),
    probes: countUpTo(CONFIG_LIMITS.probes),
    rate: v.literal(DEFAULT_CONFIG.rate),
    runs: v.literal(DEFAULT_CONFIG.runs),
  }),
  describeSettings: ({ sockets, probes }) => [`${sockets} sockets`, `${probes} guesses`],
  settingActions: { types: ['set'], toConfig: ({ config }) => config, countKeptSteps: () => 0 },
  seed: DEMO_SEED,
  course,
  maxFrames: 400,
  labels: {
    start: ({ index }) => index === 0,
    open: ({ events }) => events.some(({ kind }) => kind === 'open'),
    hit: ({ events }) => events.some(({ kind }) => kind === 'hit'),
    'five-hundred': ({ state }) => state.hits.length >= 500,
  },
  figures: ['Birthday'],
  poster: 'five-hundred',
} satisfies Partial<ScenarioOf<typeof birthdayEngine>>;

export const birthdayScenarios: readonly AnyScenario[] = [
  defineScenario(birthdayEngine, {
    ...scenarioDefaults,
    id: 'birthday',
    phases: { 'one run': 'start', '500 runs': 'hit' },
    title: 'Port guessing: 256 sockets, 2,048 guesses',
    summary:
      'B opens 256 ports in its symmetric NAT. In half of all runs, A finds one within 174 guesses.',
    config: DEFAULT_CONFIG,
    opening: {
      from: 'open',
      prompt:
        'B’s symmetric NAT has 256 random ports open to A. How many guesses does A need to find one?',
      buttonLabel: 'Guess ports',
    },
  }),
  defineScenario(birthdayEngine, {
    ...scenarioDefaults,
    id: 'few-guesses',
    title: 'Port guessing: 256 sockets, 174 guesses',
    summary: 'With 174 guesses, A finds one of B’s 256 open ports in half of all runs.',
    isVariant: true,
    config: { ...DEFAULT_CONFIG, probes: 174 },
  }),
];
