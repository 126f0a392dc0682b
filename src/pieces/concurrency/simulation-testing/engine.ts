import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import { createPieceTables } from '../../kit/tables.ts';
import { hasFailed, runTest, SEEDS, type Step, type TestConfig, type TestEvent } from './model.ts';

export const configSchema = v.strictObject({
  seed: integerBetween(1, SEEDS),
  dedupes: v.boolean(),
  drops: v.boolean(),
});
export const RUN_NAMES = ['First run', 'Replay', 'Real clock'];
export const REAL_CLOCK = 2;

export interface ReplayState {
  readonly config: TestConfig;
  /** Index of the current run, and its number of steps so far. Earlier runs are complete. */
  readonly run: number;
  readonly done: number;
}

export const listAllSteps = ({ config }: ReplayState, run: number): Step[] =>
  runTest(config, run === REAL_CLOCK);
export const listSteps = (state: ReplayState, run: number): Step[] =>
  run > state.run
    ? []
    : listAllSteps(state, run).slice(0, run === state.run ? state.done : undefined);
export const isComplete = (state: ReplayState, run: number): boolean =>
  listSteps(state, run).length === listAllSteps(state, run).length;
export const nameEvent = (event: TestEvent): string =>
  event.type === 'timeout' ? 'time out' : `${event.type} ${event.message.kind}`;
export const formatNumber = ({ number }: Step): string =>
  (Math.floor(number * 100) / 100).toFixed(2);

const advance = (state: ReplayState): ReplayState =>
  isComplete(state, state.run)
    ? { ...state, run: state.run + 1, done: 1 }
    : { ...state, done: state.done + 1 };

function explainResult(state: ReplayState): string {
  const fails = hasFailed(listSteps(state, state.run));
  if (state.run === 0)
    return fails
      ? 'The server books a second seat, so the test fails.'
      : 'The test passes, because no second seat was booked.';
  if (state.run === 1)
    return `The same seed picked the same events, so the test ${fails ? 'fails' : 'passes'} again.`;
  if (fails === hasFailed(listSteps(state, 0)))
    return `The test ${fails ? 'fails' : 'passes'} again, but the seed no longer guarantees that.`;
  return `The test ${fails ? 'fails' : 'passes'}: only a simulated clock makes replays exact.`;
}

function explainStep(state: ReplayState): string {
  if (isComplete(state, state.run)) return explainResult(state);
  if (state.run === REAL_CLOCK && state.done === 1)
    return 'The simulator no longer decides when the timer fires.';
  const steps = listSteps(state, state.run);
  const { picked } = steps.at(-1)!;
  if (picked.type === 'timeout') return 'The client has no reply yet, and sends its request again.';
  if (picked.type === 'drop') return 'The simulated network loses that message.';
  return steps.at(-2)?.seats
    ? 'The server recognizes the request, and only repeats its reply.'
    : 'The server books a seat, and sends a reply.';
}

export const replayEngine = createPieceTables<TestConfig, ReplayState, 'failed'>().engine({
  init: (config) => ({ config, run: 0, done: 0 }),
  introduction: ({ config }) =>
    `A client has requested one seat. Random numbers from seed ${config.seed} decide what happens next.`,
  actions: {
    draw: {
      refusals: (state) => [isComplete(state, REAL_CLOCK) && 'All three runs have ended.'],
      label(state) {
        const next = advance(state);
        const step = listSteps(next, next.run).at(-1)!;
        if (isComplete(next, REAL_CLOCK))
          return `With a real clock, the last event is “${nameEvent(step.picked)}”`;
        return `${['The number', 'In the replay,'][next.run] ?? 'With a real clock,'} ${formatNumber(step)} picks “${nameEvent(step.picked)}”`;
      },
      changes: advance,
      consequence: explainStep,
      kind: (state) => (hasFailed(listSteps(state, state.run)) ? 'failed' : null),
    },
    replay: {
      refusals: (state) => [!isComplete(state, 0) && 'The first run has not ended.'],
      label: () => 'The simulator starts a replay',
      changes: () => ({ run: 1, done: 0 }),
      consequence: ({ config }) =>
        `It resets the client and the server, and starts again from seed ${config.seed}.`,
    },
  },
  events: { failed: { mark: ['test fails', 'danger'] } },
});
