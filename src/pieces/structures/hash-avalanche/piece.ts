import { definePiece } from '../../kit/piece.ts';
import { avalancheEngine, configSchema } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your hash and salt',
    summary: 'Two A/B tests assign users to groups by the lowest bit of a salted hash.',
  }),
  script: {
    users: ['2', '3', '4'].map((user) => ({ type: 'assign', user }) as const),
    experiments: [{ type: 'assignAll' }],
    'lowest-bit': [{ type: 'flip', bit: 0 }],
    'higher-bit': [{ type: 'flip', bit: 1 }],
    matrix: [{ type: 'flip', bit: 28 }, { type: 'flipAll' }],
  },
  phases: { 'assign users': 0, 'flip bits': 'lowest-bit' },
  poster: 'matrix',
} as const;

export default definePiece({
  ...listing,
  figureTitle: 'Two A/B tests, one hash',
  engine: avalancheEngine,
  runs: {
    'hash-avalanche-murmur': {
      ...RUN,
      title: 'MurmurHash3',
      summary:
        'With MurmurHash3, each input bit changes each output bit for about half of all inputs.',
      config: { hash: 'murmur', salt: 'c' },
      opening: {
        from: 'higher-bit',
        prompt:
          'Flipping one input bit has changed many bits of the hash. Does every input bit have that effect?',
        buttonLabel: 'Flip every bit',
      },
      next: { buttonLabel: 'Try FNV-1a', scenario: 'hash-avalanche', from: 0 },
    },
    'hash-avalanche': {
      ...RUN,
      title: 'FNV-1a',
      config: { hash: 'fnv', salt: 'c' },
      opening: {
        from: 0,
        prompt: 'Two tests hash each user ID with different salts. Are their groups independent?',
        buttonLabel: 'Assign users',
      },
    },
    'hash-avalanche-crc': {
      ...RUN,
      title: 'CRC-32',
      summary: 'With CRC-32, an input bit changes an output bit either always or never.',
      config: { hash: 'crc', salt: 'c' },
    },
    'hash-avalanche-java': {
      ...RUN,
      title: 'Java’s hashCode',
      summary:
        'The lowest bit of String.hashCode depends only on the lowest bit of each character.',
      config: { hash: 'java', salt: 'c' },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'four hash libraries',
    result:
      'The figure’s four hashes equal those of zlib, OpenJDK 17, and the npm packages @sindresorhus/fnv1a 3.1 and imurmurhash 0.1.4, for 300 inputs. So do the group counts of the 10,000 users.',
    limits:
      'The matrix samples 1,024 inputs of four bytes. It does not measure speed, or resistance to deliberate collisions.',
  },
});
