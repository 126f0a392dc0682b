import {
  type Fence,
  type LockAction,
  type LockConfig,
  listLostWrites,
  lockEngine,
} from '#topics/once/engine/lock.ts';
import { definePiece } from '../../kit/piece.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

export const createConfig = (fence: Fence): LockConfig => ({
  fence,
  release: 'implicit',
  nouns: ['file', 'line'],
});

const [A, B] = [0, 1];
const takeAndRead = (worker: number): LockAction[] => [
  { type: 'take', worker },
  { type: 'read', worker },
];
const write = (worker: number): LockAction[] => [{ type: 'write', worker }];
/** Start of every run: A reads and loses its lease, and B reads too. */
const OVERLAP = { asleep: [...takeAndRead(A), { type: 'expire' }], two: takeAndRead(B) } as const;

export default definePiece({
  ...listing,
  figureTitle: 'Two workers, one lease',
  engine: lockEngine,
  runs: {
    'fencing-tokens': {
      title: 'Tokens on writes',
      config: createConfig('write'),
      phases: { 'A’s lease': 0, 'B’s lease': 4, 'A resumes': 'saved' },
      script: { ...OVERLAP, saved: write(B), refused: write(A) },
      opening: {
        from: 'two',
        prompt:
          'Worker A paused and lost its lease. B has the lock and will write. Can A overwrite B’s update?',
        buttonLabel: 'Let both write',
      },
      next: { buttonLabel: 'Resume A earlier', scenario: 'fencing-tokens-early', from: 5 },
      poster: 'refused',
    },
    'fencing-tokens-unchecked': {
      title: 'Without fencing',
      summary: 'The storage service checks no token, so worker A overwrites worker B’s line.',
      config: createConfig('none'),
      phases: { 'A’s lease': 0, 'B’s lease': 4, 'A resumes': 'saved' },
      script: { ...OVERLAP, saved: write(B), lost: write(A) },
      expectedViolations: ['no-lost-write'],
      next: { buttonLabel: 'Check the tokens', scenario: 'fencing-tokens', from: 5 },
      poster: 'lost',
    },
    'fencing-tokens-early': {
      title: 'A resumes earlier',
      phases: { 'A’s lease': 0, 'B’s lease': 4, 'both write': 'two' },
      summary:
        'Worker A resumes before worker B has written, so the storage service has not seen the newer token.',
      config: createConfig('write'),
      script: { ...OVERLAP, admitted: write(A), lost: write(B) },
      expectedViolations: ['no-lost-write'],
      next: { buttonLabel: 'Check reads too', scenario: 'fencing-tokens-on-reads', from: 5 },
      poster: 'lost',
    },
    'fencing-tokens-on-reads': {
      title: 'Tokens on reads too',
      phases: { 'A’s lease': 0, 'B’s lease': 4, 'A retries': 'saved' },
      summary:
        'The storage service sees token 2 as soon as worker B reads, and rejects worker A’s write.',
      config: createConfig('both'),
      script: {
        ...OVERLAP,
        refused: write(A),
        saved: write(B),
        again: [...takeAndRead(A), ...write(A)],
      },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/lose-a-line/' },
      poster: 'refused',
    },
  },
  pars,
  games: [
    {
      id: 'lose-a-line',
      title: 'Lose an update despite fencing tokens',
      goal: 'Overwrite an acknowledged write, although the storage service rejects writes with an old token.',
      rules: 'You control both workers, and decide when a lease expires. Each action is one move.',
      initialCaption:
        'Workers A and B each take the lock, read the file, and write it back with their own line added.',
      config: createConfig('write'),
      isWon: (state) => listLostWrites(state).length > 0,
      goalPhrase: { imperative: 'Lose an update', past: 'Lost an update' },
      lesson: 'A fencing token protects the data only after the storage service has seen it.',
      explanation:
        'Both workers read before either wrote, and the write with the older token arrived first. If reads carry the token too, no update can be lost.',
      shareText: (state) => `🔒💤 ${listLostWrites(state)}❌ ${state.content}✅`,
    },
  ],
  check: {
    coverage: 'default-run',
    reference: 'Redis',
    result:
      'All 1,048 runs of two workers and at most three tokens ended on Redis 7.0.15 as they do here, with the same file contents and the same rejected requests.',
    limits:
      'The lock and the file were on one Redis server. Failover and Redlock were not compared.',
  },
  proof: {
    summary: 'lock runs end as they do on Redis 7',
    method:
      'Every run of two workers and at most three tokens was executed on a Redis server, for each of four checks in the storage service: none, the token on writes, on reads too (“both”), and the value that was read (“cas”). The lock is SET NX PX, a token comes from INCR, and the storage service is a Lua script. “At” means that A takes the lock, r is a read, w a write, and x a lease that expires. We compare the final file, the highest token that the storage service has seen, and the steps that it rejected, counted from 1.',
    referenceHeading: 'Redis',
    engineHeading: 'Our simulation',
    command: 'npm run test:databases -- redis',
  },
});
