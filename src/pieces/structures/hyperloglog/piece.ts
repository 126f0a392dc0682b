import { definePiece } from '../../kit/piece.ts';
import { configSchema, sketchEngine } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your number of registers',
    summary: 'A HyperLogLog estimates the number of distinct visitors from its registers.',
  }),
  script: {
    rare: [{ type: 'visit', name: 'user2' }],
    again: [{ type: 'visit', name: 'user2' }],
    raised: [{ type: 'visit', name: 'user43' }],
    lower: [{ type: 'visit', name: 'user51' }],
    hundred: [{ type: 'addCrowd' }],
    million: [{ type: 'addCrowd' }, { type: 'addCrowd' }],
    billion: [{ type: 'addCrowd' }],
    unnoticed: [{ type: 'visit', name: 'user56' }],
  },
  phases: { 'single visitors': 0, 'many visitors': 'hundred' },
  poster: 'billion',
} as const;

export default definePiece({
  ...listing,
  figureTitle: 'Counting with registers',
  engine: sketchEngine,
  runs: {
    hyperloglog: {
      ...RUN,
      title: '64 registers',
      config: { size: 64 },
      opening: {
        from: 'hundred',
        prompt:
          'After 104 visitors, the registers give an estimate of 92. Can 64 small numbers count a billion visitors?',
        buttonLabel: 'Add visitors',
      },
    },
    'hyperloglog-small': {
      ...RUN,
      title: '16 registers',
      summary: 'A HyperLogLog with a quarter of the registers has twice the typical error.',
      config: { size: 16 },
    },
  },
  check: {
    coverage: 'partial',
    part: 'a sketch with 16,384 registers',
    reference: 'Redis 7.0',
    result:
      'With 16,384 registers, our code sets every register as Redis 7.0.15 does for up to 10,000 IDs. From the same registers, it computes exactly the result of PFCOUNT, for up to a billion IDs.',
    limits:
      'To add many visitors, the figure loads recorded registers and reduces them to its own size. Redis recorded up to a million IDs; our code recorded the billion. With so few registers, estimates are slightly too high on average.',
  },
});
