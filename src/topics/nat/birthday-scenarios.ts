import { type AnyScenario, defineScenario, type ScenarioOf } from '../../lab/engine.ts';
import { type BirthdayAction, birthdayEngine, firstOver } from './engine/birthday/engine.ts';
import { SHOWN_SEED } from './engine/birthday/formula.ts';
import type { BirthdayState } from './engine/birthday/types.ts';

/** Runs that a frame plays once the first is over. */
const RUNS = 50;
/** Guesses that a frame makes: one at first, then more. */
const SINGLE = 6;
const MORE = 8;

function course(state: BirthdayState): BirthdayAction | null {
  const { config, opened, tried, hits } = state;
  if (opened < config.sockets) return { type: 'open', count: config.sockets - opened };
  if (!firstOver(state)) return { type: 'guess', count: tried < SINGLE ? 1 : MORE };
  const left = config.runs + 1 - hits.length;
  // The first run makes the first fifty one more short.
  const count = Math.min(left, hits.length % RUNS === 0 ? RUNS : RUNS - (hits.length % RUNS));
  return left > 0 ? { type: 'runs', count } : null;
}

const shape = {
  seed: SHOWN_SEED,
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

/** As the sources that name it have it: 256 sockets, 2,048 guesses at 100 a second. */
const USUAL = { sockets: 256, probes: 2048, rate: 100, runs: 499 } as const;

export const birthdayScenarios: readonly AnyScenario[] = [
  defineScenario(birthdayEngine, {
    ...shape,
    id: 'birthday',
    title: 'Port guessing: 256 sockets, 2,048 guesses',
    summary: 'One side opens many ports, the other guesses: half the time fewer than 175 do.',
    config: USUAL,
    opening: {
      from: 'open',
      prompt:
        'B has opened 256 ports to A, and A knows none of them. How long does it have to guess?',
      buttonLabel: 'Guess',
    },
  }),
  defineScenario(birthdayEngine, {
    ...shape,
    id: 'few-guesses',
    title: 'Port guessing: 256 sockets, 174 guesses',
    summary: 'As many guesses as hit half the time.',
    isVariant: true,
    config: { ...USUAL, probes: 174 },
  }),
];
