import { definePiece } from '../../kit/piece.ts';
import { createPriorityCourse } from '../../kit/schedules.ts';
import {
  configSchema,
  isProducerDone,
  type RingConfig,
  type RingState,
  ringEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: RingState };

const SUMMARIES = {
  steady: 'Two producers send five records through four slots, while the consumer keeps up.',
  stall: 'Producer A stalls before its commit, while producer B sends four records.',
  burst: 'Producer B sends four records before the consumer gets to run.',
};

const describeConfig = ({ rings, situation }: RingConfig) => ({
  title: `${rings === 1 ? 'Shared ring' : 'Per-CPU rings'}, ${situation}`,
  summary: SUMMARIES[situation],
});

const A = { type: 'produce', producer: 0 } as const;
const B = { type: 'produce', producer: 1 } as const;
const CONSUME = { type: 'consume' } as const;

/** One record passes alone, two overlap, and the last two make the ring wrap around. */
function listSteadyPriorities({ delivered, producers: [a, b] }: RingState) {
  if (delivered.length === 0) return [CONSUME, B];
  if (a!.begun === 0) return [A];
  if (b!.begun < 2 || b!.slot !== null) return [B];
  return delivered.length < 3 ? [A, CONSUME] : [B, CONSUME];
}

const course = createPriorityCourse(ringEngine, (state: RingState) => {
  const { config, producers } = state;
  if (config.situation === 'steady') return listSteadyPriorities(state);
  if (config.situation === 'burst') return [B, CONSUME];
  return producers[0]!.begun === 0 ? [A] : [CONSUME, B, A];
});

const defineRun = (config: RingConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: {
    reserved: ({ state }: AtFrame) => state.reserved.length > 0,
    sent: ({ state }: AtFrame) => isProducerDone(state, 1),
    drained: ({ state }: AtFrame) =>
      isProducerDone(state, 1) && state.delivered.length === state.reserved.length,
  },
  phases: { 'B sends four records': 0, 'the ring empties': 'sent' },
  poster: 'sent',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two producers, four slots',
  hidesPresets: true,
  engine: ringEngine,
  runs: {
    'ring-buffer-steady': {
      ...defineRun({ rings: 1, situation: 'steady' }),
      isNarrated: true,
      opening: {
        from: 6,
        prompt:
          'Record b2 is ready, but waits behind the unfinished a1. Will all five records pass through four slots in order?',
        buttonLabel: 'Send the rest',
      },
      next: { buttonLabel: 'Let A stall', scenario: 'ring-buffer', from: 0 },
      poster: 'drained',
    },
    'ring-buffer': {
      ...defineRun({ rings: 1, situation: 'stall' }),
      isNarrated: true,
      opening: {
        from: 'reserved',
        prompt:
          'Producer A has reserved a slot, and stalls. Will all four of B’s records reach the consumer?',
        buttonLabel: 'Run producer B',
      },
      next: { buttonLabel: 'Use per-CPU rings', scenario: 'ring-buffer-per-cpu', from: 1 },
      expectedViolations: ['no-drop-while-blocked'],
    },
    'ring-buffer-per-cpu': {
      ...defineRun({ rings: 2, situation: 'stall' }),
      expectedViolations: ['in-order'],
    },
    'ring-buffer-burst': defineRun({ rings: 2, situation: 'burst' }),
  },
  check: {
    coverage: 'default-run',
    reference: 'LMAX Disruptor',
    result:
      'We ran 149 schedules on Disruptor 3.4.4, each with one ring of four slots and with two rings of two. It delivered and dropped the same records as our simulation, in the same order.',
    limits:
      'One thread ran all steps, so memory ordering was not tested. The BPF ring buffer, whose records vary in size, was not compared.',
  },
});
