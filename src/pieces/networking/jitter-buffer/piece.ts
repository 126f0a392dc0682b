import { definePiece } from '../../kit/piece.ts';
import { callEngine, configSchema } from './engine.ts';
import listing from './listing.ts';
import type { Call } from './model.ts';

/** Numbers of played packets at which the run has a frame. */
const STOPS = [1, 2, 10, 11, 12, 13, 14, 20, 28, 29, 33, 40];

function course({ played }: Call) {
  const stop = STOPS.find((each) => each > played);
  return stop ? ({ type: 'play', count: stop - played } as const) : null;
}

const hasPlayed =
  (count: number) =>
  ({ state }: { readonly state: Call }) =>
    state.played >= count;
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'A jitter buffer plays 40 packets with varying delays.',
  }),
  course,
  labels: {
    steady: hasPlayed(10),
    late: hasPlayed(11),
    second: hasPlayed(29),
    peak: hasPlayed(33),
    end: hasPlayed(40),
  },
  phases: { start: 0, 'packet 11': 'late', 'packet 29': 'second' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Forty packets of a call',
  engine: callEngine,
  hidesPresets: true,
  runs: {
    'jitter-buffer': {
      ...RUN,
      title: '20 ms target',
      config: { target: 20 },
      isNarrated: true,
      opening: {
        from: 'steady',
        prompt:
          'With a 20 ms buffer, ten packets have played in time. How many of the 40 will be too late?',
        buttonLabel: 'Play the rest',
      },
      next: { buttonLabel: 'Try an adaptive target', scenario: 'jitter-buffer-adaptive', from: 3 },
    },
    'jitter-buffer-large': {
      ...RUN,
      title: '80 ms target',
      summary: 'A target above the largest delay leaves no gaps, but delays all the audio.',
      config: { target: 80 },
      opening: {
        from: 'steady',
        prompt: 'The target delay is now 80 ms. Does the audio still have gaps?',
        buttonLabel: 'Play the call',
      },
    },
    'jitter-buffer-adaptive': {
      ...RUN,
      title: 'Adaptive target',
      summary: 'The receiver raises its target after it has seen a spike.',
      config: { target: 'adaptive' },
      opening: {
        from: 'steady',
        prompt:
          'The receiver adapts its target to the delays that it has seen. How many packets are too late?',
        buttonLabel: 'Play the call',
      },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the jitter estimate',
    reference: 'aiortc 1.14',
    result: 'The reported jitter is within 0.05 ms of aiortc’s after each of the 40 packets.',
    limits:
      'The delays are invented, and playout was not compared with a real receiver. The adaptive rule is our simplification, and changes its target instantly instead of stretching the audio.',
  },
});
