import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  type DetectorConfig,
  type DetectorState,
  detectorCourse,
  detectorEngine,
} from './engine.ts';
import listing from './listing.ts';

type Frame = { readonly state: DetectorState };

const describeConfig = ({ timeout, doubles }: DetectorConfig) => ({
  title: doubles ? `Doubling from ${timeout} s` : `Timeout of ${timeout} s`,
  summary: `A registry removes a server after ${timeout} s without a heartbeat${doubles ? ', and doubles that timeout after each mistake' : ''}.`,
});

const createRun = (config: DetectorConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course: detectorCourse,
  phases: { 'server alive': 0, crash: 'crash' },
  labels: {
    late: ({ state }: Frame) => state.now > 9,
    crash: ({ state }: Frame) => state.crashedAt !== null,
    end: ({ state }: Frame) => !detectorCourse(state),
  },
  poster: 'end',
});

export default definePiece({
  ...listing,
  figureTitle: 'One server, one registry',
  hidesPresets: true,
  engine: detectorEngine,
  runs: {
    'failure-detector': {
      ...createRun({ timeout: 3, doubles: false }),
      // A longer story would be a time-lapse, which shows no captions.
      poster: 'end',
      opening: {
        from: 6,
        prompt:
          'The registry has twice removed a server that was only slow. Can it tell that from a real crash?',
        buttonLabel: 'Crash the server',
      },
      next: { buttonLabel: 'Try a longer timeout', scenario: 'failure-detector-long', from: 0 },
    },
    'failure-detector-short': createRun({ timeout: 2, doubles: false }),
    'failure-detector-long': createRun({ timeout: 8, doubles: false }),
    'failure-detector-doubling': createRun({ timeout: 2, doubles: true }),
  },
  check: {
    coverage: 'none',
    result:
      'For each fixed timeout, the number of false removals equals the number of heartbeat gaps that are longer than the timeout.',
    limits: 'The gaps are an invented example, and no real registry was measured.',
  },
});
