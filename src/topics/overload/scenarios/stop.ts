import * as v from 'valibot';
import { integerBetween } from '#core/action.ts';
import { defineScenario } from '#core/engine.ts';
import { atTime, createLanesEngine, type LanesState, lanesCourse } from '../engine/lanes.ts';
import { countLost, countRecentAnswers } from '../engine/measure.ts';
import type { LaneEvent } from '../engine/moments.ts';
import { formatSeconds, SMALL_SERVER, STOP_AT } from '../engine/presets.ts';
import { type Settings, withStop } from '../engine/settings.ts';

export const MAX_STOP_MS = 3000;
export const TRY_COUNTS = [1, 2, 4] as const;
const stop = integerBetween(100, MAX_STOP_MS);
const configSchema = v.strictObject({
  stops: v.tuple([stop, stop]),
  tries: v.picklist(TRY_COUNTS),
});

/** Length of each server's stop in milliseconds, and the number of tries that a caller has. */
export type StopsConfig = v.InferOutput<typeof configSchema>;

function captionStops(state: LanesState<StopsConfig>): string | null {
  if (lanesCourse(state)) return null;
  const [isUpperStuck, isLowerStuck] = state.traces.map(
    (trace) => countRecentAnswers(trace, state.now) === 0,
  );
  if (isUpperStuck && isLowerStuck)
    return 'Both are busier than ever, and answer nobody. They work for people who have left.';
  if (isUpperStuck || isLowerStuck)
    return `Long after its stop the ${isUpperStuck ? 'upper' : 'lower'} one is busier than ever, and answers nobody. It works for people who have left.`;
  const lost = state.traces.map((trace) => countLost(trace, state.now) || 'nobody');
  return `Both answer again. The upper one has lost ${lost[0]}, and the lower one ${lost[1]}.`;
}

export const stopsEngine = createLanesEngine<StopsConfig>({
  toLanes: ({ stops, tries }) =>
    stops.map((duration) => withStop({ ...SMALL_SERVER, retries: tries - 1 }, STOP_AT, duration)),
  caption: captionStops,
});

const twoStops = defineScenario(stopsEngine, {
  id: 'two-stops',
  title: 'Two stops, a tenth of a second apart',
  summary:
    'Two equal servers stop for 1.0 and 1.1 seconds. One loses nobody; the other never answers anybody again.',
  config: { stops: [1000, 1100], tries: 4 },
  configSchema,
  describeConfig: ({ stops, tries }) => ({
    title: `Stops of ${formatSeconds(stops[0])} and ${formatSeconds(stops[1])}`,
    summary: `Two equal servers stop for a moment, and their callers have ${tries === 1 ? 'one try' : `${tries} tries`} each.`,
  }),
  course: lanesCourse,
  maxFrames: 4000,
  phases: { normal: 0, stall: 'stopped', 'retry storm': 'tipping' },
  labels: {
    calm: atTime(STOP_AT - 1000),
    stopped: atTime(STOP_AT),
    awake: ({ state }) => state.now >= STOP_AT + Math.max(...state.config.stops),
    tipping: atTime(6000),
    'ten-seconds-later': atTime(SMALL_SERVER.until),
  },
  opening: {
    from: 'calm',
    prompt:
      'Two equal servers, equally busy. Stop one for a second, and the other a tenth of a second longer.',
    buttonLabel: 'Stop them both',
  },
  figures: ['Stops'],
  poster: 'ten-seconds-later',
});

/** One slow worker, so that the whole queue is in view. The load is 70 % as well. */
const SLOW_SERVER: Settings = withStop(
  {
    ...SMALL_SERVER,
    workers: 1,
    work: { mean: 1000, shape: 'fixed' },
    rate: 0.7,
    timeout: 4000,
    retries: 1,
    until: 15_700,
  },
  500,
  7200,
);
/** Index of the followed request. */
export const FOLLOWED = 2;

const isFollowed = (event: LaneEvent): boolean => 'try' in event && event.request === FOLLOWED;
const matchFollowed =
  (kind: LaneEvent['kind'], number: number) =>
  ({ events }: { readonly events: readonly LaneEvent[] }): boolean =>
    events.some(
      (event) => event.kind === kind && isFollowed(event) && 'try' in event && event.try === number,
    );

/** Captions of the followed caller's events, by kind and try. The first that applies is used. */
const STORY: readonly (readonly [kind: LaneEvent['kind'], number: number, caption: string])[] = [
  ['answer', 1, 'You are answered at your first try.'],
  ['answer', 2, 'You are answered at your second try.'],
  ['refuse', 2, 'Your second try is thrown out of the line.'],
  ['refuse', 1, 'Your first try is thrown out of the line.'],
  [
    'waste',
    2,
    'The server has now worked twice for you, and you got nothing. Everybody behind you has waited for both.',
  ],
  ['waste', 1, 'Your first try is finished, and the answer goes to nobody.'],
  [
    'abandon',
    2,
    'Your second try has waited four seconds too, behind other people’s dead ones. You leave for good.',
  ],
  [
    'send',
    2,
    'After four seconds you give up, and send a second try. The first stays in line: the server cannot tell.',
  ],
  ['abandon', 1, 'After four seconds you give up. Your try stays in line: the server cannot tell.'],
  ['start', 1, 'The worker takes your first try. Nothing on it says whether you are still there.'],
  ['start', 2, 'The worker takes your second try.'],
  [
    'send',
    1,
    'You come while the server is stopped, and join the line. You will wait four seconds.',
  ],
];

export const callerEngine = createLanesEngine<null>({
  toLanes: () => [SLOW_SERVER],
  story: { label: 'Your tries', includes: (event) => isFollowed(event) || event.kind === 'wake' },
  levers: ['newest-first', 'twice-the-workers', 'empty-line', 'retries-off'],
  caption(_, events) {
    return STORY.find(([kind, number]) => matchFollowed(kind, number)({ events }))?.[2] ?? null;
  },
});

const oneCaller = defineScenario(callerEngine, {
  id: 'one-caller',
  title: 'Follow one caller',
  summary:
    'One caller waits, gives up and tries again. The server does the work twice, and both answers go to nobody.',
  config: null,
  course: lanesCourse,
  maxFrames: 400,
  phases: { 'first try': 'joins', retry: 'gives-up', 'timed out': 'leaves' },
  labels: {
    joins: matchFollowed('send', 1),
    'gives-up': matchFollowed('abandon', 1),
    wasted: matchFollowed('waste', 1),
    leaves: matchFollowed('abandon', 2),
    'wasted-twice': matchFollowed('waste', 2),
  },
  opening: {
    from: 'joins',
    prompt:
      'A slower server, so that you can watch: one worker, one second for each try. You have just joined its line.',
    buttonLabel: 'Wait for your answer',
  },
  storyPause: 'gives-up',
  figures: ['Caller'],
  poster: 'wasted-twice',
});

export const stopScenarios = [twoStops, oneCaller];
