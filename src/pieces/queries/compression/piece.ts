import { clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type TransferState, transferEngine } from './engine.ts';
import listing from './listing.ts';
import type { TransferConfig } from './model.ts';

type AtFrame = { readonly state: TransferState };

const DEFAULT: TransferConfig = { codec: 'zstd', linkGbit: 10, isPrecompressed: false };

const hasDelivered =
  (count: number) =>
  ({ state }: AtFrame) =>
    state.now >= state.run.stages[2]![count - 1]!.to;

const RUN = {
  configSchema,
  describeConfig: ({ codec, linkGbit }: TransferConfig) => ({
    title: `${codec} at ${linkGbit} Gbit/s`,
    summary: 'Ten blocks cross a network link, once with compression and once without.',
  }),
  course: clockCourse,
  labels: {
    'first-block': hasDelivered(1),
    'second-block': hasDelivered(2),
    done: ({ state }: AtFrame) => clockCourse(state) === null,
  },
  phases: { 'block 1': 0, 'blocks 2 to 10': 'second-block' },
  poster: 'done',
};

export default definePiece({
  ...listing,
  figureTitle: 'Two ways to send 1 GB',
  engine: transferEngine,
  hidesPresets: true,
  runs: {
    'compression-100-mbit': {
      ...RUN,
      title: 'zstd at 0.1 Gbit/s',
      summary: 'At 0.1 Gbit/s, the link is the bottleneck, so smaller blocks arrive sooner.',
      config: { ...DEFAULT, linkGbit: 0.1 },
      opening: {
        from: 8,
        prompt:
          'On this slow link, zstd has delivered 6 blocks, and the uncompressed transfer 2. How much time will zstd save?',
        buttonLabel: 'Finish both',
      },
      next: { buttonLabel: 'Try 10 Gbit/s', scenario: 'compression', from: 3 },
    },
    compression: {
      ...RUN,
      title: 'zstd on a fast link',
      config: DEFAULT,
      opening: {
        from: 'first-block',
        prompt:
          'zstd shrinks each 100 MB block to 35 MB. Which transfer delivers all ten blocks first?',
        buttonLabel: 'Finish both transfers',
      },
      next: { buttonLabel: 'Compress in advance', scenario: 'compression-stored', from: 0 },
    },
    'compression-slow-link': {
      ...RUN,
      title: 'zstd on a slow link',
      summary: 'At 1 Gbit/s, the link is the bottleneck, so smaller blocks arrive sooner.',
      config: { ...DEFAULT, linkGbit: 1 },
    },
    'compression-zlib': {
      ...RUN,
      title: 'zlib on a slow link',
      summary: 'zlib compresses more slowly than even a 1 Gbit/s link can send.',
      config: { ...DEFAULT, codec: 'zlib', linkGbit: 1 },
    },
    'compression-stored': {
      ...RUN,
      title: 'Data stored compressed',
      summary: 'If the data is already compressed, even a fast link benefits.',
      config: { ...DEFAULT, codec: 'LZ4', isPrecompressed: true },
    },
  },
  check: {
    coverage: 'partial',
    part: 'transfers of other data',
    reference: 'lz4, zstd and gzip',
    result:
      'We sent 50 MB through each program at 0.1, 1 and 10 Gbit/s. Given the program’s measured speeds and ratio, the simulation correctly predicts whether compression saves time in 8 of 9 cases. At 0.1 Gbit/s, its times are within 6%.',
    limits:
      'On the faster links, real transfers took up to 60% longer than simulated. Sender and receiver shared two busy cores. The one wrong prediction was for zstd at 1 Gbit/s, which slowed our real transfer. The figure’s own speeds are from zstd’s README. Four cores and compressing in advance were not compared.',
  },
});
