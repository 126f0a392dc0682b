import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import { defineScenario } from '#core/engine.ts';
import { countSlowPages, fanOutCourse, fanOutEngine } from '../engine/fan-out.ts';
import {
  type FleetConfig,
  fleetCourse,
  fleetEngine,
  HEDGE_AFTER_MS,
  isStorm,
} from '../engine/fleet.ts';
import { atTime, createLanesEngine, type LanesState, lanesCourse } from '../engine/lanes.ts';
import { formatLatency } from '../engine/latency.ts';
import type { LaneEvent } from '../engine/moments.ts';

export const MAX_CALLS = 200;
/** Answers to the question, with the share of pages that each stands for. */
const SLOW_PAGE_SHARES = [
  ['One in a hundred', 0.01],
  ['One in ten', 0.1],
  ['Nearly two in three', 0.65],
  ['Every one', 1],
] as const;

const onePage = defineScenario(fanOutEngine, {
  id: 'one-page',
  title: 'One call, one page',
  summary: 'A page waits for the slowest of its 100 calls, so most pages meet the slow one.',
  config: { calls: 100 },
  configSchema: v.strictObject({ calls: integerBetween(1, MAX_CALLS) }),
  describeConfig: ({ calls }) => ({
    title: `A page of ${calls === 1 ? 'one call' : `${calls} calls`}`,
    summary: 'One call in a hundred is slow, and a page waits for its slowest call.',
  }),
  // The first page of this seed has exactly one slow call.
  seed: 14,
  course: fanOutCourse,
  maxFrames: 2 * MAX_CALLS,
  phases: { 'calls return': 0, pages: 'one-page' },
  labels: {
    sent: ({ index }) => index === 0,
    'all-but-one': ({ state }) => state.returnedCount === state.config.calls - 1,
    'one-page': ({ state }) => state.pageCount === 1,
    'all-pages': ({ state }) => !fanOutCourse(state),
  },
  questions: {
    'slow-pages': {
      text: 'One call in a hundred is slow, and a page makes 100 calls. How many pages meet a slow one?',
      at: 'sent',
      reveal: 'all-pages',
      choices: () => SLOW_PAGE_SHARES.map(([text]) => text),
      answer({ state }) {
        const getError = (share: number) =>
          Math.abs(share - countSlowPages(state) / state.pageCount);
        return SLOW_PAGE_SHARES.toSorted(([, a], [, b]) => getError(a) - getError(b))[0]![0];
      },
    },
  },
  opening: {
    from: 'sent',
    prompt: 'This page needs the answers to 100 calls. Only one call in a hundred is slow.',
    buttonLabel: 'Load the page',
  },
  storyPause: 'one-page',
  figures: ['Page'],
  poster: 'all-pages',
});

export interface RaceConfig {
  /** Cause of the first try's slowness. A slow `question` makes the copy slow too. */
  readonly cause: 'server' | 'question';
}
const SECOND_ARRIVAL_MS = 60;

function captionRace({ traces, now }: LanesState, events: readonly LaneEvent[]): string {
  const tries = events.filter((event) => 'try' in event);
  const find = (kind: LaneEvent['kind']) => tries.find((event) => event.kind === kind);
  const [send, answer, waste] = [find('send'), find('answer'), find('waste')];
  const { requests } = traces[0]!;
  if (answer) {
    const { at, attempts } = requests[answer.request]!;
    const time = formatLatency(now - at);
    if (answer.request > 0)
      return `The other caller is answered after ${time}. One try stays behind in a line.`;
    return answer.try === 1
      ? `Your first try wins, after ${time}. The question was slow, so the second gained nothing.`
      : `Your second try wins: ${time} instead of ${formatLatency(attempts[0]!.work)}. The first is still being worked on.`;
  }
  if (waste && find('start'))
    return 'Your losing try is finished, for nobody. Next in line is another loser.';
  if (waste) return 'That is finished for nobody, too. Two answers have cost four tries.';
  if (!send) return `Your try has met a slow moment. You have set a timer to ${HEDGE_AFTER_MS} ms.`;
  if (send.try === 1) return 'Another caller comes, and has to wait behind your first try.';
  return send.request === 0
    ? `No answer after ${HEDGE_AFTER_MS} ms. You send the same to the other server, and the two race.`
    : 'So that caller’s timer runs out too. One second try has led to another.';
}

export const raceEngine = createLanesEngine<RaceConfig>({
  toLanes: ({ cause }) => [
    {
      servers: 2,
      workers: 1,
      hedge: { after: HEDGE_AFTER_MS },
      requests: [
        { at: 0, work: [200, cause === 'server' ? 10 : 200], server: [0, 1] },
        { at: SECOND_ARRIVAL_MS, work: [10, 10], server: [0, 1] },
      ],
      work: { mean: 10, shape: 'fixed' },
      rate: 0,
      until: 230,
    },
  ],
  story: { label: 'Try', includes: () => true },
  levers: [],
  caption: captionRace,
});

const linearRaceEngine: typeof raceEngine = { ...raceEngine, isLinear: true };

const race = defineScenario(linearRaceEngine, {
  id: 'second-try',
  title: 'Send a second one',
  summary: 'A try is slow, so its caller sends the same to another server. The first answer wins.',
  config: { cause: 'server' },
  configSchema: v.strictObject({ cause: v.picklist(['server', 'question']) }),
  describeConfig: ({ cause }) => ({
    title: `A second try, when the ${cause} is slow`,
    summary: 'A try is slow, so its caller sends the same to another server.',
  }),
  course: lanesCourse,
  maxFrames: 20,
  phases: { hedge: 'second-try', 'next caller': 3, wasted: 6 },
  labels: {
    sent: ({ index }) => index === 0,
    'second-try': atTime(HEDGE_AFTER_MS),
    won: ({ state }) => state.now >= state.traces[0]!.requests[0]!.endedAt,
    'next-caller': atTime(SECOND_ARRIVAL_MS + HEDGE_AFTER_MS),
    wasted: ({ state }) => !lanesCourse(state),
  },
  opening: {
    from: 'sent',
    prompt:
      'A try takes 10 ms, and one in a hundred takes 200. Yours is that one, and another server is idle.',
    buttonLabel: 'Send a second one',
  },
  storyPause: 'won',
  figures: ['Race'],
  poster: 'wasted',
});

export const LOAD_RANGE = { min: 10, max: 90 };
export const HALF_LOAD: FleetConfig = {
  load: 50,
  correlation: 0,
  routing: 'least',
  cancelsLoser: false,
  isCapped: false,
  isCopyNeverSlow: false,
};

const calmFleet = defineScenario(fleetEngine, {
  id: 'twenty-servers',
  title: 'Second tries on twenty servers',
  summary: 'At half load a few second tries take the slow one in a hundred away.',
  config: HALF_LOAD,
  configSchema: v.strictObject({
    load: integerBetween(LOAD_RANGE.min, LOAD_RANGE.max),
    correlation: integerBetween(0, 100),
    routing: v.picklist(['random', 'two', 'least']),
    cancelsLoser: v.boolean(),
    isCapped: v.boolean(),
    isCopyNeverSlow: v.boolean(),
  }),
  describeConfig: ({ load }) => ({
    title: `Second tries at ${load} % load`,
    summary: 'Twenty servers meet the same callers, with second tries and without.',
  }),
  // With a slow share of 1 %, the unhedged p99 is 200 ms only if the sample has at least that share.
  seed: 198,
  course: fleetCourse,
  maxFrames: 100,
  phases: { 'one step per second': 0 },
  labels: { start: ({ index }) => index === 0, end: ({ state }) => !fleetCourse(state) },
  opening: {
    from: 'start',
    prompt: 'Twenty servers, half busy. Every caller who has waited 20 ms will send a second try.',
    buttonLabel: 'Let the callers come',
  },
  next: { buttonLabel: 'Now at 70 % load', scenario: 'hedging-storm', from: 0 },
  figures: ['Fleet'],
  poster: 'end',
});

const { next: _, ...fleet } = calmFleet;
const stormyFleet: typeof calmFleet = {
  ...fleet,
  id: 'hedging-storm',
  title: 'A storm of second tries',
  summary: 'At 70 % load second tries drown twenty servers, without a single error.',
  config: { ...HALF_LOAD, load: 70 },
  labels: { ...fleet.labels, storm: ({ state }) => isStorm(state.samples[state.position]!) },
  opening: {
    from: 'start',
    prompt: 'Twenty servers, 70 % busy. Every caller who has waited 20 ms will send a second try.',
    buttonLabel: 'Let the callers come',
  },
};

export const tailScenarios = [onePage, race, calmFleet, stormyFleet];
